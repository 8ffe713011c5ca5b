import type { EventHead } from "@/lib/events/schema"
import { PLAN_KEY, storedPlan } from "@/lib/itineraries/queries/stored-plan"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { releaseFormat } from "@/lib/seating/schema/release-format"
import type { Paper } from "../rules/paper"
import { staleCounts, staleOf } from "../rules/printed/stale"
import { planOfRelease } from "../rules/release-plan"
import type { DocumentAsk } from "../schema"
import type { PrintedRecord, StalePrints } from "../schema/printed"
import { printedRecords } from "./prints"

/** The outdated prints of one meeting, the version to print them from again, and all prints of the meeting. */
export type StaleMeeting = ReturnType<typeof staleOf> & {
  meetingId: string
  title: string
  version: DocumentAsk["version"]
  records: readonly PrintedRecord[]
}

/** How many cards and sheets of each meeting are outdated. See staleMeetings. */
export const stalePrints = async (event: EventHead, tx: Tx = db()): Promise<StalePrints[]> =>
  (await staleMeetings(event, tx)).map(({ meetingId, title, ...stale }) => ({
    meetingId,
    title,
    ...staleCounts(stale),
  }))

/**
 * Meetings with outdated prints (handbook §7.3, checks 55–57, 63). Prints are compared with the newest approved release
 * or published version of each meeting. Runs one small query when nothing was printed. Callers check permissions.
 */
export async function staleMeetings({ id: eventId }: Pick<EventHead, "id">, tx: Tx = db()): Promise<StaleMeeting[]> {
  const groups = await tx.printRecord.groupBy({ by: ["meetingId"], where: { eventId, meetingId: { not: null } } })
  const meetingIds = groups.flatMap(({ meetingId }) => meetingId ?? [])
  if (meetingIds.length === 0) return []
  const records = await printedRecords(eventId, undefined, tx)
  const published = await tx.planVersion.findFirst({
    where: { eventId, status: "PUBLISHED" },
    orderBy: { number: "desc" },
    select: { number: true, publishedAt: true, ...PLAN_KEY },
  })
  const approved = await tx.seatingRelease.findMany({
    where: { status: "APPROVED", plan: { eventId, meetingId: { in: meetingIds } } },
    orderBy: [{ planId: "asc" }, { number: "desc" }],
    distinct: ["planId"],
    select: { number: true, approvedAt: true, snapshot: true, plan: { select: { meetingId: true } } },
  })
  const publishedPlan = published && (await storedPlan(tx, published))
  const ofMeeting = new Map(approved.map((release) => [release.plan.meetingId, release]))
  return meetingIds.flatMap((meetingId): StaleMeeting[] => {
    const release = ofMeeting.get(meetingId)
    const newer = release && (release.approvedAt ?? 0) >= (published?.publishedAt ?? 0)
    const printed = records.filter((record) => record.meetingId === meetingId)
    const same = (record: PrintedRecord): boolean =>
      newer ? record.releaseNumber === release.number : record.versionNumber === published?.number
    // The usual case: everything was printed from the latest plan.
    if (printed.every(same)) return []
    const plan = newer ? planOfRelease(releaseFormat.open(release.snapshot)) : publishedPlan
    const meeting = plan?.meetings.find((one) => one.id === meetingId)
    if (!plan || !meeting || meeting.cancelled) return []
    // The contents of prints are stored in the office's language.
    const paper: Paper = { plan, version: null, now: new Date(0), locale: "zh-CN", t: wordsFor("zh-CN", "documents") }
    const found = staleOf(paper, meetingId, printed)
    if (found.cards.print.length + found.cards.remove.length + found.sheets.length === 0) return []
    const version = newer ? { release: release.number } : "latest"
    return [{ ...found, meetingId, title: meeting.title, version, records: printed }]
  })
}
