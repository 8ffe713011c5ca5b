"use client"

import { useLocale, useTranslations } from "next-intl"
import { type ReactNode, useEffect, useState } from "react"
import type { Clash, Consequences } from "@/lib/kernel/editing"
import { officeZone } from "@/lib/kernel/office-profile"
import { textIn } from "@/lib/kernel/worded"
import { stampLabel } from "@/lib/kernel/zoned"
import { Button } from "../button"
import { Dialog } from "../dialog"
import { type Asking, askWith, type Choice } from "./use-editing"

type Open = Asking & { readonly answer: (choice: Choice) => void }

/** Asks, above the form, about a save that was held up: what a colleague has changed meanwhile, or what else the save would do. */
export function EditingQuestion(): ReactNode {
  const t = useTranslations("audit.overwrite")
  const [open, setOpen] = useState<Open | null>(null)
  useEffect(
    () =>
      askWith((asking) => new Promise<Choice>((answer) => setOpen({ ...asking, answer })).finally(() => setOpen(null))),
    [],
  )
  // The form's own dialog would take the same Escape, and offer to throw away what was typed.
  useEffect(() => {
    if (!open) return
    const onKey = (event: KeyboardEvent): void => {
      if (event.key !== "Escape") return
      event.stopPropagation()
      open.answer("back")
    }
    addEventListener("keydown", onKey, true)
    return () => removeEventListener("keydown", onKey, true)
  }, [open])
  if (!open) return null
  const { question, mayTakeTheirs, spared, answer } = open
  if ("consequences" in question) return <ConsequencesDialog {...question} answer={answer} />
  const { overwrite } = question
  const isApart = spared.length === overwrite.clashes.length
  return (
    <Dialog
      open
      above
      onClose={() => answer("back")}
      title={t("title", { title: overwrite.title })}
      lead={t(isApart ? "leadApart" : mayTakeTheirs ? "leadBoth" : "lead")}
      footer={
        <>
          <Button onClick={() => answer("back")}>{t("back")}</Button>
          {isApart ? null : <Button onClick={() => answer("goOn")}>{t("overwrite")}</Button>}
          {mayTakeTheirs ? (
            <Button tone="primary" onClick={() => answer("theirs")}>
              {t(isApart ? "keepBoth" : "takeTheirs")}
            </Button>
          ) : null}
        </>
      }
    >
      <ul className="m-0 flex list-none flex-col gap-4 p-0">
        {overwrite.clashes.map((clash, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the list does not change while it is shown
          <ClashLines key={index} clash={clash} isSpared={spared.includes(clash)} />
        ))}
      </ul>
    </Dialog>
  )
}

function ClashLines({ clash, isSpared }: { clash: Clash; isSpared: boolean }): ReactNode {
  const t = useTranslations("audit.overwrite")
  const locale = useLocale()
  return (
    <li>
      <p className="m-0">
        <strong>{textIn(clash.label, locale)}</strong>{" "}
        <span className="text-[14px] text-ink-2">
          {t("by", { by: textIn(clash.by, locale), at: stampLabel(new Date(clash.at), officeZone(), locale) })}
        </span>
      </p>
      {clash.values ? (
        <dl className="m-0">
          {(["was", "theirs", "mine"] as const).map((side) => {
            const value = clash.values?.[side]
            return value ? (
              <div key={side} className="flex gap-3">
                <dt className="w-20 shrink-0 text-ink-2">{t(side)}</dt>
                <dd className="m-0 min-w-0 whitespace-pre-wrap break-words">
                  {side === "mine" && isSpared ? t("spared") : textIn(value, locale) || t("empty")}
                </dd>
              </div>
            ) : null
          })}
        </dl>
      ) : (
        <p className="m-0">{t("unlisted")}</p>
      )}
    </li>
  )
}

function ConsequencesDialog({
  consequences,
  answer,
}: {
  consequences: Consequences
  answer: Open["answer"]
}): ReactNode {
  const t = useTranslations("audit.consequences")
  return (
    <Dialog
      open
      above
      onClose={() => answer("back")}
      title={t(`title.${consequences.kind}`)}
      footer={
        <>
          <Button onClick={() => answer("back")}>{t("back")}</Button>
          <Button tone="primary" onClick={() => answer("goOn")}>
            {t(`goOn.${consequences.kind}`)}
          </Button>
        </>
      }
    >
      <ConsequenceList parts={consequences.parts} />
    </Dialog>
  )
}

export function ConsequenceList({ parts }: Pick<Consequences, "parts">): ReactNode {
  const locale = useLocale()
  return parts.map(({ title, lines }) => (
    <section key={textIn(title, locale)}>
      <h3 className="m-0 font-semibold text-[16px]">{textIn(title, locale)}</h3>
      <ul className="my-1 list-disc pl-5">
        {lines.map((line, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the list does not change while it is shown
          <li key={index}>{textIn(line, locale)}</li>
        ))}
      </ul>
    </section>
  ))
}
