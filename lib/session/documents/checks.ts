import { detailChecks } from "@/lib/core/findings/rules/details"
import { defineChecks } from "@/lib/core/findings/rules/find"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { type StagePart, stagesWithin } from "@/lib/seating/checks"
import type { ProgrammeKind } from "./rules/printed/values"
import type { StalePrints } from "./schema/printed"

/** Printed cards and lists that differ from the latest approved or published plan. Lists alone are a warning. */
export const printChecks = defineChecks({
  noun: "documents",
  needs: ["prints"],
  words: "documents",
  checks: {
    printed_before_change: { severity: "blocksGate", mendedAt: "print" },
  },
  find: ({ prints }: { prints: readonly StalePrints[] }) =>
    prints.map(({ meetingId, title, cards, sheets, marks }) => ({
      code: "printed_before_change" as const,
      key: `printed_before_change:${meetingId}:${fingerprint(marks.join())}`,
      members: { of: "", each: marks },
      severity: cards > 0 ? undefined : ("warning" as const),
      meetingIds: [meetingId],
      at: null,
      sentence: { key: "findings.printed_before_change", values: { meeting: title, cards, sheets } },
    })),
})

/** `withCards`: meetings whose cards were printed. The others: which papers of the programme are outdated, and how many slips. */
export type PaperFacts = {
  readonly withCards: readonly string[]
  /** Those on the rostrum of one of these meetings, as it is now, for whom no card was printed. */
  readonly withoutCard: readonly { readonly meetingId: string; readonly id: string }[]
  readonly programme: readonly ProgrammeKind[]
  readonly slips: number
}

export const paperChecks = detailChecks<StagePart & { readonly papers: PaperFacts }>(
  "documents",
  ["plan", "event", "now", "stages", "papers"],
  {
    cards_not_printed: {
      severity: "blocksGate",
      area: "cards",
      mendedAt: "papers",
      find: (part) =>
        stagesWithin(1, part).flatMap(({ meeting, stage }) =>
          stage.rostrum.length > 0 && !part.papers.withCards.includes(meeting.id) ? { meeting } : [],
        ),
    },
    handouts_outdated: {
      severity: "warning",
      area: "materials",
      mendedAt: "papers",
      find: ({ papers: { programme, slips } }) => {
        // The values are part of a waiver's key, so each further paper has a finding of its own.
        const schedule = programme.includes("schedule")
        const others = programme.filter((kind) => kind !== "schedule")
        return [
          ...(schedule || slips > 0 ? [{ values: { schedule: String(schedule), slips } }] : []),
          ...others.map((kind) => ({ values: { schedule: kind.replace("-", "_"), slips: 0 } })),
        ]
      },
    },
  },
)
