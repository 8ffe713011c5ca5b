"use client"

import { useRouter } from "next/navigation"
import { useLocale, useTranslations } from "next-intl"
import { useEffect } from "react"
import { Badge } from "@/components/ui/badge"
import { Link } from "@/components/ui/link"
import { startPolling } from "@/components/ui/live/polling"
import { Panel } from "@/components/ui/panel"
import { useList } from "@/components/ui/use-list"
import { textIn } from "@/lib/kernel/worded"
import type { ProgressLine } from "@/lib/workflows/late-change/schema/progress"
import { useSeveral } from "./use-several"

/** Milliseconds between two looks. */
const EVERY = 3000

/** The page of the event on which an open line is dealt with. */
const PAGES: Partial<Record<ProgressLine["step"], "publish" | "notices">> = {
  notProposed: "publish",
  withdrawn: "publish",
  returned: "publish",
  told: "notices",
}

/** `small`: of a small meeting, whose users meet no draft and no version. */
type Props = { eventId: string; changeId: string; lines: readonly ProgressLine[]; small: boolean }

/** 办理情况: what is done and who has to do the rest. Follows by itself until the last line is done. */
export function ChangeProgress({ eventId, changeId, lines, small }: Props) {
  const t = useTranslations("lateChange")
  const router = useRouter()
  const done = lines.filter((line) => line.done).length
  const finished = done === lines.length
  const shown = JSON.stringify(lines)
  useEffect(() => {
    if (finished) return
    return startPolling(EVERY, async (signal) => {
      const response = await fetch(`/api/events/${eventId}/change/${changeId}`, { cache: "no-store", signal })
      if (response.ok && (await response.text()) !== shown) router.refresh()
      return response.ok
    })
  }, [eventId, changeId, finished, shown, router])
  const count = finished ? t("progress.finished") : t("progress.count", { done, all: lines.length })
  return (
    <Panel title={t("record.steps")} aside={<span role="status">{count}</span>}>
      <ol className="m-0 list-none p-0">
        {lines.map((line) => {
          const own = PAGES[line.step]
          const page = line.done ? undefined : line.step === "answer" ? line.page : own
          return (
            <li key={line.key} className="flex items-baseline gap-3 border-line-2 border-b px-4 py-2 last:border-b-0">
              <Badge tone={line.done ? "pine" : "amber"} mark>
                {t(line.done ? "progress.done" : "progress.open")}
              </Badge>
              <span className="flex min-w-0 flex-1 flex-wrap items-baseline gap-x-3">
                <span>
                  <LineWords line={line} small={small} />
                </span>
                {line.by ? <span className="text-[14px] text-ink-2">{line.by}</span> : null}
                {page ? (
                  <Link
                    href={`/events/${eventId}/${page}${page === "publish" ? `?only=${changeId}` : ""}`}
                    className="no-print min-h-7 text-[14px] text-blue underline sm:ml-auto"
                  >
                    {t(`progress.pages.${own ?? "other"}`)}
                  </Link>
                ) : null}
              </span>
            </li>
          )
        })}
      </ol>
    </Panel>
  )
}

function LineWords({ line, small }: { line: ProgressLine; small: boolean }) {
  const t = useTranslations("lateChange")
  const locale = useLocale()
  const list = useList()
  const several = useSeveral()
  if (small && (line.step === "written" || line.step === "published" || line.step === "papers"))
    return t(`progress.small.${line.step}`)
  switch (line.step) {
    case "toCheck":
      return line.checkers.length === 0 ? t("noChecker") : t("progress.toCheck", { names: list(line.checkers) })
    case "returned":
    case "wrong":
      return t(`progress.${line.step}`, { reason: line.reason })
    case "published":
      return t("progress.published", {
        number: line.number,
        minutes: Math.floor(line.seconds / 60),
        seconds: line.seconds % 60,
      })
    case "told":
      return t(line.done ? "progress.seen" : "progress.unseen", { all: line.count, ...several(line.unseen) })
    case "answer":
      return textIn(line.words, locale)
    default:
      return t(`progress.${line.step}`)
  }
}
