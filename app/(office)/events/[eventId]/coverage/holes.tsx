"use client"

import { useRouter } from "next/navigation"
import { useLocale, useTranslations } from "next-intl"
import { type ReactNode, useState } from "react"
import { Button } from "@/components/ui/button"
import { CheckField } from "@/components/ui/field"
import { Link } from "@/components/ui/link"
import { saveFile } from "@/components/ui/save-file"
import { useToast } from "@/components/ui/toasts"
import { useAction } from "@/components/ui/use-action"
import { yuanText } from "@/lib/kernel/money"
import type { CoveragePageData } from "@/lib/workflows/coverage/queries"
import { fillHolesAction } from "./actions"

type Hole = NonNullable<CoveragePageData["chosen"]>["holes"][number]
type Props = { eventId: string; id: string; name: string; holes: readonly Hole[]; withinQuota: boolean | null }

/** One person's holes, each with a proposal, and one button for all that are ticked. */
export function Holes({ eventId, id, name, holes, withinQuota }: Props): ReactNode {
  const t = useTranslations("coverage")
  const locale = useLocale()
  const router = useRouter()
  const tell = useToast()
  const [turns, setTurns] = useState<Readonly<Record<string, number>>>({})
  const [cleared, setCleared] = useState<Readonly<Record<string, boolean>>>({})
  const { run, busy } = useAction(fillHolesAction, {
    done: ({ toCall }) => t(toCall.length > 0 ? "filledToCall" : "filled", { name }),
  })
  const offered = holes.map((hole) => {
    const filling = hole.fillings[(turns[hole.column] ?? 0) % hole.fillings.length]
    return {
      ...hole,
      filling,
      fillable: filling !== undefined && !filling.href && (hole.may || filling.paper !== undefined),
    }
  })
  const ticked = offered.flatMap(({ column, label, filling, fillable }) =>
    filling && fillable && !cleared[column] ? { column, label, ...filling } : [],
  )
  const fen = ticked.reduce((sum, filling) => sum + (filling.fen ?? 0), 0)

  const fillAll = async (): Promise<void> => {
    const chosen = ticked.flatMap(({ column, key, paper }) => (paper ? [] : { column, key }))
    if (chosen.length > 0 && !(await run({ eventId, id, chosen }))?.ok) return router.refresh()
    for (const { paper, label } of ticked) {
      if (!paper) continue
      const answer = await fetch(paper).catch(() => null)
      if (answer?.ok) saveFile(`${name} ${label}.pdf`, await answer.blob())
      else tell((await answer?.text()) || t("noPaper"), "refused")
      router.refresh()
    }
  }

  return (
    <>
      <ul className="m-0 list-none p-0">
        {offered.map(({ column, label, owner, page, filling, fillings, fillable }) => {
          const heading = [label, owner].filter(Boolean).join(" · ")
          return (
            <li key={column} className="border-line border-b px-4 py-2.5">
              <div className="flex items-center justify-between gap-2 text-ink-2">
                {fillable ? (
                  <CheckField
                    label={heading}
                    checked={!cleared[column]}
                    onChange={({ target }) => setCleared({ ...cleared, [column]: !target.checked })}
                  />
                ) : (
                  <span>{heading}</span>
                )}
                {fillable && fillings.length > 1 ? (
                  <Button
                    tone="quiet"
                    size="sm"
                    aria-label={`${t("another")} · ${label}`}
                    onClick={() => setTurns({ ...turns, [column]: (turns[column] ?? 0) + 1 })}
                  >
                    {t("another")}
                  </Button>
                ) : null}
                {fillable ? null : (
                  <Link
                    href={filling?.href ?? page}
                    aria-label={`${t("goTo")} · ${label}`}
                    className="inline-block min-h-6 text-[14px] text-blue"
                  >
                    {t("goTo")}
                  </Link>
                )}
              </div>
              <div aria-live="polite">
                <p className="m-0">{filling?.words ?? t("noFilling")}</p>
                {filling?.because ? <p className="m-0 text-[13px] text-ink-2">{filling.because}</p> : null}
              </div>
            </li>
          )
        })}
      </ul>
      {ticked.length > 0 ? (
        <div className="flex flex-col gap-2 p-4">
          {fen > 0 ? (
            <p className="m-0 text-[14px] text-ink-2">
              {t("costs", { yuan: yuanText(fen, locale), within: String(withinQuota) })}
            </p>
          ) : null}
          <Button tone="primary" busy={busy} onClick={fillAll}>
            {t("fill", { count: ticked.length })}
          </Button>
        </div>
      ) : null}
    </>
  )
}
