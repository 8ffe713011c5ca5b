"use client"

import { useLocale, useTranslations } from "next-intl"
import { useState } from "react"
import { WordsDialog } from "@/components/session/itinerary/words-dialog"
import { Button } from "@/components/ui/button"
import { useList } from "@/components/ui/use-list"
import { textIn } from "@/lib/kernel/worded"
import type { ChangePreview } from "@/lib/workflows/late-change/queries/page-data"
import { isBriefChange } from "@/lib/workflows/late-change/rules/brief"
import { byTitle } from "@/lib/workflows/late-change/rules/by-title"
import type { WhatHappened } from "@/lib/workflows/late-change/schema"

type Props = {
  what: WhatHappened["what"]
  lines: ChangePreview["lines"]
  /** How many of those who are told get a mail. */
  mailed: number
  /** Why the last confirmation was refused. */
  refused: string | null
  /** Sending was refused for a problem. Only a change with a problem can be saved without sending. */
  isHeldUp: boolean
  published: boolean
  waiting: "changes" | "draft" | null
  checkers: readonly string[]
  busy: boolean
  /** The office may publish first and have it checked afterwards. */
  mayPublishAhead: boolean
  /** Of a small meeting that nobody checks: confirming tells people. */
  unchecked: boolean
  /** `ahead`: why it is published before somebody else has checked it. */
  onSend: (publish: boolean, ahead?: string) => void
}

/** What it comes to, who still has to act afterwards, and the one confirmation. */
export function SumPanel({
  what,
  lines,
  published,
  waiting,
  checkers,
  mailed,
  refused,
  isHeldUp,
  busy,
  mayPublishAhead,
  unchecked,
  onSend,
}: Props) {
  const t = useTranslations("lateChange")
  const [asking, setAsking] = useState(false)
  const { seats, answers, told, places, halls, nowhere } = lines
  const list = useList()
  const locale = useLocale()
  const areas = [
    { title: t("areas.places"), count: places.length },
    { title: t("areas.seats"), count: seats.length + halls.length },
    ...byTitle(answers).map(({ title, count }) => ({ title: textIn(title, locale), count })),
    { title: t("areas.told"), count: told.count },
  ].filter(({ count }) => count > 0)
  const open = answers.flatMap((part) => part.lines).filter(({ tone }) => tone === "open")
  const lacksSeats = halls.some(({ unseated }) => unseated > 0)
  const hasMoreToDo =
    !unchecked || lacksSeats || open.length > 0 || (published && (told.count > mailed || waiting !== null))
  return (
    <aside aria-label={t("sum")} className="rounded-lg border border-line bg-white lg:sticky lg:top-4">
      <div hidden={isBriefChange(what, lines)} className="border-line-2 border-b px-4 py-3">
        <p className="m-0 text-[14px] text-ink-2">{t("sum")}</p>
        <dl className="m-0 mt-2 grid grid-cols-2 gap-y-1 text-[14px]">
          {areas.map(({ title, count }) => (
            <div key={title} className="contents">
              <dt className="text-ink-2">{title}</dt>
              <dd className="m-0 text-right tabular-nums">{count}</dd>
            </div>
          ))}
        </dl>
      </div>
      <div hidden={!hasMoreToDo} className="border-line-2 border-b px-4 py-3 text-[14px]">
        <h2 className="m-0 mb-1 font-semibold text-[14px]">{t("later")}</h2>
        <ul className="m-0 list-none p-0 text-ink-2">
          {published && !unchecked ? (
            <li>{checkers.length > 0 ? t("laterCheck", { names: list(checkers) }) : t("noChecker")}</li>
          ) : null}
          {published && told.count > mailed ? <li>{t("laterCall", { count: told.count - mailed })}</li> : null}
          {lacksSeats ? <li className="text-amber">▲ {t("laterSeats")}</li> : null}
          {open.map(({ key, words }) => (
            <li key={key} className="text-amber">
              ▲ {textIn(words, locale)}
            </li>
          ))}
        </ul>
        {published || unchecked ? null : <p className="m-0 mt-1 text-ink-2">{t("notPublished")}</p>}
        {published && waiting ? (
          <p className="m-0 mt-1 text-amber">▲ {t(waiting === "draft" ? "withdraws" : "together")}</p>
        ) : null}
      </div>
      <div className="grid gap-2 px-4 py-3">
        {refused ? (
          <p role="alert" className="m-0 text-[14px] text-seal">
            ⚠ {refused}
          </p>
        ) : null}
        <Button
          tone="primary"
          busy={busy}
          disabled={nowhere.length > 0}
          className="min-h-11 text-[17px]"
          onClick={() => onSend(published)}
        >
          {t(!published ? "confirmOnly" : unchecked ? "confirmAndTell" : "confirm")}
        </Button>
        {published && mayPublishAhead && !unchecked ? (
          <Button busy={busy} disabled={nowhere.length > 0} onClick={() => setAsking(true)}>
            {t("ahead.button")}
          </Button>
        ) : null}
        {published && !unchecked && (isHeldUp || open.length + nowhere.length > 0) ? (
          <Button busy={busy} onClick={() => onSend(false)}>
            {t("draft")}
          </Button>
        ) : null}
      </div>
      {asking ? (
        <WordsDialog
          title={t("ahead.title")}
          lead={t("ahead.lead")}
          label={t("ahead.reason")}
          confirm={t("ahead.confirm")}
          busy={busy}
          least={2}
          onClose={() => setAsking(false)}
          onConfirm={(reason) => {
            setAsking(false)
            onSend(true, reason)
          }}
        />
      ) : null}
    </aside>
  )
}
