"use client"

import { useTranslations } from "next-intl"
import { type ReactNode, useState } from "react"
import { useAssembly } from "@/components/core/events/assembly"
import { FirstFindings } from "@/components/core/findings/first-findings"
import { UnwaiveButton, WaiveButton, type WaiverActions } from "@/components/core/findings/waive-button"
import { WaivedBy } from "@/components/core/findings/waived-by"
import { SeverityBadge } from "@/components/core/severity/severity-badge"
import { PersonFix } from "@/components/schedule/person-fix"
import { Button, LinkButton } from "@/components/ui/button"
import { EmptyState, Panel } from "@/components/ui/panel"
import { useAction } from "@/components/ui/use-action"
import { countChecked } from "@/lib/core/meetings/rules/checked"
import { groupedBy } from "@/lib/kernel/grouped"
import { blocksPublishing, byGravity } from "@/lib/kernel/severity"
import { alternatives } from "@/lib/schedule/conflicts/rules/alternatives"
import { causeOf } from "@/lib/schedule/conflicts/rules/cause"
import { personFixes } from "@/lib/schedule/conflicts/rules/person-fixes"
import { foldSlotConflicts } from "@/lib/schedule/conflicts/rules/slot-conflicts"
import type { Finding } from "@/lib/schedule/conflicts/schema"
import type { Placement } from "./board-geometry"
import { FindingCounts } from "./finding-counts"
import { placementOf } from "./placement-of"
import type { Approval, WaivedFinding } from "./types"
import type { ConflictWords } from "./use-conflict-words"

const offerLink = "min-h-7 border-0 bg-transparent p-0 text-left text-blue underline"

function FindingLine({
  finding,
  words,
  editable,
  waive,
  onMove,
  onOpen,
  askRoom,
  alike,
}: {
  finding: Finding
  words: ConflictWords
  editable: boolean
  waive: ReactNode
  onMove: (placement: Placement) => void
  onOpen: (meetingId: string) => void
  askRoom: () => void
  /** The lines of the other conflicts with the same cause. */
  alike: readonly ReactNode[]
}) {
  const t = useTranslations("schedule")
  const [open, setOpen] = useState(false)
  const asks = finding.kind === "room_unconfirmed" && finding.status !== "requested"
  const offers = open ? alternatives(finding, words.prepared) : []
  return (
    <li className="border-line-2 border-b px-4 py-3 last:border-b-0">
      <div className="flex flex-wrap items-start gap-x-3 gap-y-2">
        <SeverityBadge severity={finding.severity} />
        <button
          type="button"
          onClick={() => onOpen(finding.a)}
          className="min-w-0 flex-1 border-0 bg-transparent p-0 text-left text-[15px] text-ink"
          style={{ flexBasis: 260 }}
        >
          {words.finding(finding)}
        </button>
        {editable ? (
          <Button size="sm" tone="quiet" aria-expanded={open} onClick={() => setOpen(!open)}>
            {t(open ? "findings.hide" : "findings.show")}
          </Button>
        ) : null}
        {waive}
      </div>
      {open ? (
        <div className="mt-2 rounded-md bg-paper-2 px-3 py-2 text-[14px]">
          {personFixes(finding, words.prepared).length > 0 ? (
            <PersonFix finding={finding} prepared={words.prepared} />
          ) : offers.length === 0 && !asks ? (
            t("findings.noAlternatives")
          ) : (
            <>
              <div className="mb-1 text-ink-2">{t("findings.alternatives")}</div>
              <ul className="m-0 list-none p-0">
                {asks ? (
                  <li>
                    <button type="button" onClick={askRoom} className={offerLink}>
                      {t(finding.status === "none" ? "approval.ask" : "approval.askAgain")}
                    </button>
                  </li>
                ) : null}
                {offers.map((offer) => {
                  const placement = placementOf(offer, words.prepared)
                  return (
                    <li key={`${offer.kind}${offer.meetingId}${offer.kind === "room" ? offer.roomId : offer.from}`}>
                      <button
                        type="button"
                        disabled={!placement}
                        onClick={() => placement && onMove(placement)}
                        className={offerLink}
                      >
                        {words.alternative(offer)}
                      </button>
                    </li>
                  )
                })}
              </ul>
            </>
          )}
        </div>
      ) : null}
      {alike.length > 0 ? (
        <details className="mt-1">
          <summary className="py-1 text-blue text-sm">{t("findings.alike", { count: alike.length })}</summary>
          <ul className="m-0 list-none p-0">{alike}</ul>
        </details>
      ) : null}
    </li>
  )
}

/** The conflicts by cause, the gravest first, with their alternatives. Waived ones are listed separately. */
export function FindingsPanel({
  eventId,
  words,
  findings,
  waived,
  editable,
  waiving,
  askRoom,
  onMove,
  onOpen,
}: {
  eventId: string
  words: ConflictWords
  findings: readonly Finding[]
  waived: readonly WaivedFinding[]
  editable: boolean
  /** Null when the user may not waive findings. */
  waiving: WaiverActions | null
  askRoom: Approval["actions"]["ask"]
  onMove: (placement: Placement) => void
  onOpen: (meetingId: string) => void
}) {
  const t = useTranslations("schedule")
  const assembly = useAssembly()
  const causes = groupedBy([...findings].sort(byGravity), (finding) => causeOf(finding) ?? finding.key)
  const folded = new Map(
    foldSlotConflicts(
      waived.map(({ finding }) => finding),
      words.prepared,
    ).map((finding) => [finding.key, finding]),
  )
  const waivedLines = waived
    .filter(({ finding }) => folded.has(finding.key))
    .map(({ finding, waiver }) => ({ finding: folded.get(finding.key) ?? finding, waiver }))
  const input = useAction(askRoom, { done: t("approval.asked") })
  const waiverOf = (finding: Finding, actions: WaiverActions) => {
    const text = words.finding(finding)
    return { eventId, findingKey: finding.key, text, actions }
  }
  const lineOf = (finding: Finding, alike: readonly Finding[] = []): ReactNode => (
    <FindingLine
      key={finding.key}
      finding={finding}
      words={words}
      editable={editable}
      waive={waiving ? <WaiveButton {...waiverOf(finding, waiving)} /> : null}
      onMove={onMove}
      onOpen={onOpen}
      askRoom={() => void input.run({ eventId, meetingId: finding.a })}
      alike={alike.map((other) => lineOf(other))}
    />
  )
  return (
    <div id="conflicts" className="mt-4">
      <Panel
        title={t("findings.title")}
        aside={<FindingCounts findings={findings} />}
        actions={
          editable && findings.some(blocksPublishing) ? (
            <LinkButton size="sm" href={`/events/${eventId}/schedule/arrange?what=repair`}>
              {t("findings.repair")}
            </LinkButton>
          ) : null
        }
      >
        {findings.length === 0 && waived.length === 0 ? (
          <EmptyState title={t("findings.none", { assembly })}>
            {t("checked", countChecked(words.prepared.plan.meetings, words.prepared.roster))}
          </EmptyState>
        ) : null}
        <FirstFindings items={Array.from(causes.values(), ([first, ...alike]) => first && lineOf(first, alike))} />
        <ul className="m-0 list-none p-0">
          {waivedLines.map(({ finding, waiver }) => (
            <li
              key={finding.key}
              className="flex flex-wrap items-start gap-3 border-line-2 border-b bg-paper px-4 py-2 text-[14px] text-ink-2 last:border-b-0"
            >
              <span className="min-w-0 flex-1">
                {words.finding(finding)}
                <span className="block">
                  <WaivedBy waiver={waiver} zone={words.prepared.plan.zone} />
                </span>
              </span>
              {waiving ? <UnwaiveButton {...waiverOf(finding, waiving)} /> : null}
            </li>
          ))}
        </ul>
      </Panel>
    </div>
  )
}
