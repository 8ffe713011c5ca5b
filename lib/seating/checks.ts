import { detailChecks, type EventPart, hitForAll, type NowPart } from "@/lib/core/findings/rules/details"
import { type ChosenSeverities, defineChecks, severityOf } from "@/lib/core/findings/rules/find"
import type { Check, Found } from "@/lib/core/findings/schema"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { beginningWithin, scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import { isPlenary } from "@/lib/core/meetings/schema/kinds"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { byGravity, isShown, type SeverityChoice } from "@/lib/kernel/severity"
import { midnightOf, type Zone } from "@/lib/kernel/zoned"
import type { RostrumAlarm } from "./rules/release/difference"
import type { BanquetFaults } from "./rules/tables/faults"
import { wordValues } from "./rules/word-values"
import type { SeatingFinding } from "./schema"

/** A meeting with a seating plan, as the checks see it. */
export type SeatedMeeting = {
  readonly meetingId: string
  readonly title: string
  readonly from: number | null
  readonly findings: readonly SeatingFinding[]
  /** The stage has changed since it was approved. */
  readonly alarm: RostrumAlarm | null
}
type Code = SeatingFinding["code"] | "rostrum_changed"

/** How many people of a meeting that has a plan have no seat, whatever severity was chosen for that. */
export const unseatedAt = (seating: readonly SeatedMeeting[], meetingId: string): number =>
  seating
    .flatMap((meeting) => (meeting.meetingId === meetingId ? meeting.findings : []))
    .reduce((sum, { code, participationIds }) => sum + (code === "without_seat" ? participationIds.length : 0), 0)

const check = (severity: SeverityChoice): Check => ({ severity, mendedAt: "seating" })

const CHECKS: Readonly<Record<Code, Check>> = {
  without_seat: check("warning"),
  not_attending: check("blocksPublishing"),
  other_hall: check("blocksPublishing"),
  unusable_seat: check("blocksPublishing"),
  rostrum_order: check("blocksPublishing"),
  rostrum_unranked: { severity: "warning", mendedAt: "people" },
  leaders_in_audience: check("warning"),
  rostrum_changed: { severity: "warning", mendedAt: "releases" },
  constraint_broken: check("blocksPublishing"),
  delegation_split: check("warning"),
  head_not_in_front: check("warning"),
  stroke_order: check("warning"),
  rotation_not_applied: check("warning"),
  blocks_not_rotated: check("warning"),
  last_rows_again: check("warning"),
  empty_in_front: check("warning"),
  party_split: check("warning"),
  not_at_listed_table: check("warning"),
  listed_table_missing: check("warning"),
  listed_table_too_small: check("warning"),
  stranger_at_reserved_table: check("warning"),
}

/** The severity of a single case. Violations of weighed requirements are at most warnings. */
const gravityOf = ({ code, severity }: SeatingFinding): Pick<Found<Code>, "code" | "severity" | "atMost"> =>
  code === "constraint_broken" ? { code, severity, atMost: severity } : { code, severity }

/** The findings of one plan with the chosen severities, without hidden ones, gravest first. */
export const chosenFindings = (findings: readonly SeatingFinding[], chosen: ChosenSeverities): SeatingFinding[] =>
  findings
    .flatMap((finding) => {
      const severity = severityOf(gravityOf(finding), CHECKS[finding.code], chosen)
      return isShown(severity) ? [{ ...finding, severity }] : []
    })
    .sort(byGravity)

/** A finding about a meeting's seats. The title is shown before the sentence. */
const ofMeeting = ({ meetingId, title, from }: SeatedMeeting, code: Code, data: object, values = wordValues(data)) => ({
  code,
  key: `${code}:${meetingId}:${fingerprint(JSON.stringify(data))}`,
  cause: `${code}:${meetingId}`,
  meetingIds: [meetingId],
  at: from,
  about: title,
  sentence: { key: `findings.${code}`, values },
})

/** What the key of a finding is made of. Waivers store it, so it leaves out what only words the ids of a split delegation, and advice. */
const situationOf = (finding: SeatingFinding): object =>
  finding.code === "delegation_split"
    ? { ...finding, names: undefined, apart: undefined }
    : { ...finding, way: undefined }

/** A waiver of the order of a row holds as long as the same people are out of order on the same seats. */
function membersOf(finding: SeatingFinding): Found["members"] {
  const { code, participationIds: ids, seatIds } = finding
  if (code === "rostrum_order") return { of: "", each: ids.map((id, at) => `${id} ${seatIds[at]}`) }
  return "names" in finding ? { of: "", each: ids } : undefined
}

/** The seat checks of all meetings with a plan, and stages that changed after approval. */
export const seatingChecks = defineChecks({
  noun: "seating",
  needs: ["seating"],
  words: "seating",
  checks: CHECKS,
  find: ({ seating }: { seating: readonly SeatedMeeting[] }): Found<Code>[] =>
    seating.flatMap((meeting) => {
      const { findings, alarm } = meeting
      const found: Found<Code>[] = findings.map((finding) => ({
        ...ofMeeting(meeting, finding.code, situationOf(finding), wordValues(finding)),
        ...gravityOf(finding),
        members: membersOf(finding),
      }))
      if (!alarm) return found
      const { number, people, names } = alarm
      const more = people > names.length ? "yes" : "no"
      const sentence = { key: "findings.rostrum_changed", values: { number, people, names: { list: names }, more } }
      return [...found, { ...ofMeeting(meeting, "rostrum_changed", alarm), sentence }]
    }),
})

/** A meeting in a room that has a hall. `rostrum`: who sits on its stage, and when they last said that they come (minutes). */
export type StageFacts = {
  readonly meetingId: string
  readonly seated: boolean
  readonly middleAisle: boolean
  /** How many more people come to a group photograph than its rows hold. */
  readonly photoShort?: number
  /** Names of those beside an empty seat inside their delegation. */
  readonly besideHoles?: readonly string[]
  readonly banquet?: BanquetFaults
  readonly rostrum: readonly { readonly id: string; readonly name: string; readonly confirmedAt: number | null }[]
}
export type StagePart = PlanPart & EventPart & NowPart & { readonly stages: readonly StageFacts[] }

/** Those on a rostrum who have not confirmed since this day began. */
export function unconfirmedOn({ rostrum }: StageFacts, now: number, zone: Zone): StageFacts["rostrum"] {
  const today = toMinutes(midnightOf(fromMinutes(now), zone))
  return rostrum.filter(({ confirmedAt }) => (confirmedAt ?? 0) < today)
}

/** Plenaries in a hall that begin within so many days, each with its stage. */
export const stagesWithin = (days: number, { plan, event, now, stages }: StagePart) =>
  beginningWithin(days, plan.meetings, now, event.zone)
    .filter(isPlenary)
    .flatMap((meeting) =>
      stages.filter(({ meetingId }) => meetingId === meeting.id).map((stage) => ({ meeting, stage })),
    )

const allStages = ({ plan, stages }: StagePart) =>
  stages.flatMap((stage) =>
    scheduledOf(plan.meetings).flatMap((meeting) => (meeting.id === stage.meetingId ? { meeting, stage } : [])),
  )

/** Minutes that it takes to change the cards of a rostrum between two meetings. */
const CARD_CHANGE = 20

export const stageChecks = detailChecks<StagePart>("seating", ["plan", "event", "now", "stages"], {
  not_seated_yet: {
    severity: "blocksGate",
    mendedAt: "seating",
    find: (part) => stagesWithin(3, part).flatMap(({ meeting, stage }) => (stage.seated ? [] : { meeting })),
  },
  rostrum_unconfirmed: {
    severity: "blocksGate",
    area: "seats",
    mendedAt: "rostrum",
    find: (part) =>
      stagesWithin(0, part).flatMap(({ meeting, stage }) =>
        hitForAll(
          unconfirmedOn(stage, part.now, part.event.zone).map(({ name }) => name),
          { meeting },
        ),
      ),
  },
  cards_to_change: {
    severity: "warning",
    area: "cards",
    mendedAt: "meetings",
    find({ plan, stages }) {
      const rostrums = new Map(stages.map(({ meetingId, rostrum }) => [meetingId, rostrum]))
      const onlyIn = (first: StageFacts["rostrum"], other: StageFacts["rostrum"]) =>
        first.filter(({ id }) => other.every((person) => person.id !== id))
      return [...groupedBy(scheduledOf(plan.meetings), ({ roomId }) => roomId).values()].flatMap((inRoom) =>
        inRoom.flatMap((meeting, at) => {
          const before = inRoom[at - 1]
          const minutes = before ? meeting.from - before.to : CARD_CHANGE
          const wanted = rostrums.get(meeting.id) ?? []
          if (minutes < 0 || minutes >= CARD_CHANGE || wanted.length === 0) return []
          const standing = rostrums.get(before?.id ?? "") ?? []
          return hitForAll(
            [...onlyIn(wanted, standing), ...onlyIn(standing, wanted)].map(({ name }) => name),
            { meeting, values: { minutes } },
          )
        }),
      )
    },
  },
  photo_too_small: {
    severity: "blocksGate",
    mendedAt: "seating",
    find: (part) =>
      allStages(part).flatMap(({ meeting, stage: { photoShort: count } }) =>
        count ? { meeting, values: { count } } : [],
      ),
  },
  halal_not_apart: {
    severity: "blocksGate",
    mendedAt: "seating",
    find: (part) =>
      allStages(part).flatMap(({ meeting, stage }) => hitForAll(stage.banquet?.mixedTables ?? [], { meeting })),
  },
  main_table_order: {
    severity: "blocksGate",
    mendedAt: "seating",
    find: (part) =>
      allStages(part).flatMap(({ meeting, stage }) => hitForAll(stage.banquet?.misplaced ?? [], { meeting })),
  },
  main_table_empty: {
    severity: "warning",
    mendedAt: "seating",
    find: (part) =>
      allStages(part).flatMap(({ meeting, stage }) => hitForAll(stage.banquet?.emptyMain ?? [], { meeting })),
  },
  holes_in_block: {
    severity: "warning",
    mendedAt: "seating",
    find: (part) =>
      stagesWithin(365, part).flatMap(({ meeting, stage }) => hitForAll(stage.besideHoles ?? [], { meeting })),
  },
  rostrum_middle_aisle: {
    severity: "warning",
    mendedAt: "seating",
    find: (part) =>
      stagesWithin(365, part).flatMap(({ meeting, stage }) =>
        stage.middleAisle && stage.rostrum.length > 0 ? { meeting } : [],
      ),
  },
})
