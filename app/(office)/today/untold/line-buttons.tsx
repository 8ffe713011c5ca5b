"use client"

import { useTranslations } from "next-intl"
import { type ReactNode, useState } from "react"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { buttonClass } from "@/components/ui/button"
import { CopyButton } from "@/components/ui/copy-button"
import { TextField } from "@/components/ui/field"
import { useAction } from "@/components/ui/use-action"
import { noteLineCallAction, ownTextAction, tickLinesAction } from "./actions"

type Props = {
  round: string
  participationId: string
  who: string
  phone: string
  compact?: boolean
  /** A private text was copied and has not been ticked. */
  isCopied?: boolean
  isBesideGroup?: boolean
}

/** The presses of one line. A tick after copying is recorded as a message, and any other as told in person or by telephone. */
export function LineButtons({ who, phone, compact, isCopied, isBesideGroup, ...line }: Props): ReactNode {
  const t = useTranslations("byHand")
  const [lastUsed, setHow] = useState<"direct" | "message" | null>(null)
  const how = lastUsed ?? (isCopied ? "message" : "direct")
  const call = useAction(noteLineCallAction, { quiet: true })
  const ownText = useAction(ownTextAction, { previews: true })
  const dial = (): void => {
    setHow("direct")
    call.run({ ...line, result: "calling" })
  }
  const text = async (): Promise<string | null> => {
    const outcome = await ownText.run(line)
    return outcome?.ok ? outcome.value : null
  }
  const button = { about: who, size: compact ? "sm" : undefined } as const
  const copyAndTick = (
    <>
      <CopyButton label={t("copyOwn")} {...button} text={text} done={t("copied")} onCopied={() => setHow("message")} />
      <ActionButton
        label={t("tick")}
        {...button}
        action={tickLinesAction}
        input={{ ...line, how, isBesideGroup }}
        done={t("tickedPerson", { who })}
        onDone={() => setHow(null)}
      />
    </>
  )
  if (compact) return copyAndTick
  return (
    <div className="grid w-full grid-cols-3 gap-2 lg:flex lg:w-auto lg:flex-wrap">
      {phone ? (
        <a href={`tel:${phone}`} className={buttonClass()} aria-label={`${t("dial")} · ${who}`} onClick={dial}>
          {t("dial")}
        </a>
      ) : null}
      {copyAndTick}
      {phone ? (
        <ActionButton
          label={t("noAnswer")}
          about={who}
          action={noteLineCallAction}
          input={{ ...line, result: "noAnswer" }}
        />
      ) : null}
      <FormDialog
        label={t("via")}
        about={who}
        submit={t("tick")}
        action={tickLinesAction}
        fixed={{ ...line, how: "via", isBesideGroup }}
      >
        <TextField name="via" label={t("viaWhom")} required autoFocus maxLength={50} />
      </FormDialog>
    </div>
  )
}
