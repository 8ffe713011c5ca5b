import type { Assembly } from "@/lib/core/events/rules/assembly"
import { releaseFormat } from "@/lib/seating/schema/release-format"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import type { DocumentInput } from "../../schema"
import type { PrintedContents, PrintedRecord, StalePrints } from "../../schema/printed"
import { isReportKind } from "../../schema/printed-reports"
import { type DocumentWords, meetingOf, type Paper } from "../paper"
import { planOfRelease } from "../release-plan"
import { wholeContents } from "./contents"
import { staleCounts, staleOf } from "./stale"
import type { PresentPapers } from "./stale-cards"
import { COMPARED_KINDS } from "./stale-sheets"
import { PROGRAMME_KINDS, type ProgrammeKind } from "./values"

/** The contents of prints are stored in the office's language, so `t` must be Chinese. */
const paperOf = (plan: PlanSnapshot, t: DocumentWords): Paper => ({
  plan,
  version: null,
  now: new Date(0),
  locale: "zh-CN",
  t,
})

/** The outdated prints of one meeting, the version to print them from again, and all prints of the meeting. */
export type StaleMeeting = ReturnType<typeof staleOf> & {
  meetingId: string
  title: string
  version: DocumentInput["version"]
  records: readonly PrintedRecord[]
}

type Published = { readonly number: number | null; readonly publishedAt: Date | null; readonly plan: PlanSnapshot }
type Approved = {
  readonly meetingId: string
  readonly number: number
  readonly approvedAt: Date | null
  readonly snapshot: unknown
}

/** The prints of one meeting, and the plan from which they would be printed now. `isSame`: all were printed from its version. */
export type PrintedMeeting = Pick<StaleMeeting, "meetingId" | "version" | "records"> & {
  readonly isSame: boolean
  readonly plan: () => PlanSnapshot
}

/**
 * The meetings that have prints other than reports, by their ids. `prints`, newest first, are compared with the newest published version or with the
 * newest approved release of their meeting, whichever is later.
 */
export function printedMeetings(
  prints: readonly PrintedRecord[],
  published: Published | null,
  approved: readonly Approved[],
): PrintedMeeting[] {
  const records = prints.filter(({ kind }) => !isReportKind(kind))
  const meetingIds = [...new Set(records.flatMap(({ meetingId }) => meetingId ?? []))].sort()
  const ofMeeting = new Map(approved.map((release) => [release.meetingId, release]))
  return meetingIds.flatMap((meetingId): PrintedMeeting[] => {
    const release = ofMeeting.get(meetingId)
    const own = { meetingId, records: records.filter((record) => record.meetingId === meetingId) }
    if (release && (release.approvedAt ?? 0) >= (published?.publishedAt ?? 0)) {
      const isSame = own.records.every(({ releaseNumber }) => releaseNumber === release.number)
      const plan = (): PlanSnapshot => planOfRelease(releaseFormat.open(release.snapshot))
      return [{ ...own, isSame, plan, version: { release: release.number } }]
    }
    const isSame = own.records.every(({ versionNumber }) => versionNumber === published?.number)
    return published ? [{ ...own, isSame, plan: () => published.plan, version: "latest" }] : []
  })
}

/** What is outdated of a meeting's prints; null if nothing is. `paper`: that of its cards. */
export function staleMeeting(
  { meetingId, version, records }: PrintedMeeting,
  paper: Paper,
  papers?: PresentPapers,
): StaleMeeting | null {
  const meeting = meetingOf(paper, meetingId)
  if (!meeting || meeting.cancelled) return null
  const { cards, sheets } = staleOf(paper, meetingId, records, papers)
  const count = cards.print.length + cards.remove.length + sheets.length
  return count > 0 ? { cards, sheets, meetingId, title: meeting.title, version, records } : null
}

/**
 * The same by the plan alone, for an event file and for a meeting that has ended. A new post outdates no card of a meeting that
 * has ended.
 */
export function staleByPlan(printed: PrintedMeeting, t: DocumentWords, hasEnded: boolean): StaleMeeting | null {
  const found = printed.isSame ? null : staleMeeting(printed, paperOf(printed.plan(), t))
  if (!found || !hasEnded) return found
  const print = found.cards.print.filter(({ why }) => why.some((reason) => reason !== "post"))
  const count = print.length + found.cards.remove.length + found.sheets.length
  return count > 0 ? { ...found, cards: { ...found.cards, print } } : null
}

/** How many cards and sheets of a meeting are outdated. */
export const countedStale = ({ meetingId, title, ...stale }: StaleMeeting): StalePrints => ({
  meetingId,
  title,
  ...staleCounts(stale),
})

/** What changed in the documents of a whole event since they were last printed. */
export type StaleWhole = {
  /** The outdated papers of the programme. */
  programme: readonly ProgrammeKind[]
  /** Participation ids of the people whose slips are outdated. */
  slips: ReadonlySet<string>
}

/** The contents of the last print of one of these documents, and what they would be now. */
export type ComparedWhole = {
  readonly kind: (typeof COMPARED_KINDS)[number]
  readonly printed: PrintedContents
  readonly now: PrintedContents
}

export function staleAmongWhole(compared: readonly ComparedWhole[]): StaleWhole {
  const pairs = compared.flatMap(({ kind, printed, now }) =>
    printed.kind === "seats" && now.kind === "seats" ? [{ kind, printed, now }] : [],
  )
  const slips = pairs.find(({ kind }) => kind === "slips")
  const printed = new Map(slips?.printed.seats.map(([id, , , values]) => [id, values]))
  return {
    programme: PROGRAMME_KINDS.filter((kind) =>
      pairs.some((pair) => pair.kind === kind && pair.printed.digest !== pair.now.digest),
    ),
    slips: new Set(slips?.now.seats.filter(([id, , , values]) => printed.get(id) !== values).map(([id]) => id)),
  }
}

/** Compares the plan `now` with the one from which each document was last printed; undefined: from none, or from this one. */
export const staleSince = (
  printedFrom: (kind: ComparedWhole["kind"]) => PlanSnapshot | undefined,
  now: PlanSnapshot,
  t: DocumentWords,
  assembly: Assembly,
): StaleWhole =>
  staleAmongWhole(
    COMPARED_KINDS.flatMap((kind) => {
      const before = printedFrom(kind)
      const contentsIn = (plan: PlanSnapshot): PrintedContents => wholeContents({ ...paperOf(plan, t), assembly }, kind)
      return before ? [{ kind, printed: contentsIn(before), now: contentsIn(now) }] : []
    }),
  )
