import { ASSEMBLIES, type Assembly } from "@/lib/core/events/rules/assembly"
import { releaseFormat } from "@/lib/seating/schema/release-format"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import type { DocumentInput } from "../../schema"
import type { PrintedRecord, StalePrints } from "../../schema/printed"
import type { DocumentWords, Paper } from "../paper"
import { programmeList } from "../programme/list"
import { planOfRelease } from "../release-plan"
import { scheduleDocument } from "../schedule"
import { changedSlips } from "../slips"
import { staleCounts, staleOf } from "./stale"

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

/**
 * The meetings with outdated prints, by their ids. `records`, newest first, are compared with
 * the newest published version or with the newest approved release of their meeting, whichever is later. A new post outdates
 * no card of a meeting that has ended.
 */
export function staleAmong(
  records: readonly PrintedRecord[],
  published: Published | null,
  approved: readonly Approved[],
  t: DocumentWords,
  endedIds: readonly string[],
): StaleMeeting[] {
  const meetingIds = [...new Set(records.flatMap(({ meetingId }) => meetingId ?? []))].sort()
  const ofMeeting = new Map(approved.map((release) => [release.meetingId, release]))
  return meetingIds.flatMap((meetingId): StaleMeeting[] => {
    const release = ofMeeting.get(meetingId)
    const newer = release && (release.approvedAt ?? 0) >= (published?.publishedAt ?? 0)
    const printed = records.filter((record) => record.meetingId === meetingId)
    const same = (record: PrintedRecord): boolean =>
      newer ? record.releaseNumber === release.number : record.versionNumber === published?.number
    // The usual case: everything was printed from the latest plan.
    if (printed.every(same)) return []
    const plan = newer ? planOfRelease(releaseFormat.open(release.snapshot)) : published?.plan
    const meeting = plan?.meetings.find(({ id }) => id === meetingId)
    if (!plan || !meeting || meeting.cancelled) return []
    const found = staleOf(paperOf(plan, t), meetingId, printed)
    if (endedIds.includes(meetingId))
      found.cards = {
        ...found.cards,
        print: found.cards.print.filter(({ why }) => why.some((reason) => reason !== "post")),
      }
    if (found.cards.print.length + found.cards.remove.length + found.sheets.length === 0) return []
    const version = newer ? { release: release.number } : "latest"
    return [{ ...found, meetingId, title: meeting.title, version, records: printed }]
  })
}

/** How many cards and sheets of a meeting are outdated. */
export const countedStale = ({ meetingId, title, ...stale }: StaleMeeting): StalePrints => ({
  meetingId,
  title,
  ...staleCounts(stale),
})

/** What changed in the documents of a whole event since they were last printed. */
export type StaleWhole = {
  schedule: boolean
  /** Participation ids of the people whose slips are outdated. */
  slips: ReadonlySet<string>
}

/** Compares the plan `now` with those from which schedule and slips were last printed; null: from none, or from this one. */
export function staleSince(
  { schedule, slips }: Record<keyof StaleWhole, PlanSnapshot | null>,
  now: PlanSnapshot,
  t: DocumentWords,
  assembly: Assembly,
): StaleWhole {
  const scheduleText = (plan: PlanSnapshot): string => {
    if (!ASSEMBLIES[assembly].followsCongressRules)
      return JSON.stringify(programmeList({ ...paperOf(plan, t), assembly }).days)
    const { days, rooms } = scheduleDocument(paperOf(plan, t))
    return JSON.stringify([days, rooms])
  }
  return {
    schedule: schedule !== null && scheduleText(schedule) !== scheduleText(now),
    slips: slips ? changedSlips(slips, now) : new Set(),
  }
}
