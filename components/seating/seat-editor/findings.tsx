"use client"

import { SeverityBadge } from "@/components/core/severity/severity-badge"
import { Link } from "@/components/ui/link"
import { Panel } from "@/components/ui/panel"
import { RANKS_PATH } from "@/lib/core/people/rules/ranks-path"
import type { SeatingFinding } from "@/lib/seating/schema"
import { useSeatingWords } from "./use-words"

/** The findings of this plan. A click shows the seat. */
export function Findings({
  eventId,
  findings,
  onShow,
}: {
  eventId: string
  findings: readonly SeatingFinding[]
  onShow: (finding: SeatingFinding) => void
}) {
  const { t, finding: say } = useSeatingWords()
  if (findings.length === 0) return null
  return (
    <Panel title={t("checks.title")} aside={t("checks.count", { count: findings.length })}>
      <ul className="m-0 max-h-72 list-none overflow-auto p-0">
        {findings.map((finding, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: findings have no identity of their own
          <li key={index} className="border-line-2 border-b">
            <button
              type="button"
              onClick={() => onShow(finding)}
              className="flex w-full items-start gap-2 border-0 bg-transparent px-4 py-2 text-left text-[14px] hover:bg-paper-2"
            >
              <SeverityBadge severity={finding.severity} />
              <span className="min-w-0 flex-1">{say(finding)}</span>
            </button>
            {finding.code === "rostrum_unranked" ? (
              <Link href={`/events/${eventId}/${RANKS_PATH}`} className="mb-2 ml-4 inline-block text-[14px] text-blue">
                {t("checks.enterRanks")}
              </Link>
            ) : null}
          </li>
        ))}
      </ul>
    </Panel>
  )
}
