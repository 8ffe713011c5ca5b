import type { EventHead } from "@/lib/core/events/schema"
import { pastMeetings } from "@/lib/core/people/queries/listing"
import { withoutTakenOff } from "@/lib/core/people/queries/taken-off"
import { clock } from "@/lib/platform/clock"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { PLAN_KEY, storedPlan } from "@/lib/session/itineraries/queries/stored-plan"
import {
  countedStale,
  type PrintedMeeting,
  printedMeetings,
  type StaleMeeting,
  staleByPlan,
  staleMeeting,
} from "../rules/printed/outdated"
import { documentInput } from "../schema"
import type { StalePrints } from "../schema/printed"
import { REPORT_KINDS } from "../schema/printed-reports"
import { type LoadPaper, loadPapersOf, paperLoader, withPresentPeople } from "./present-values"
import { printedRecords } from "./prints"

/** The `staleMeetings` that have not ended, and so are worth printing again. Callers check permissions. */
export async function loadMeetingsToReprint(event: EventHead, tx: Tx = db()): Promise<StaleMeeting[]> {
  const stale = await staleMeetings(event, tx)
  const ended = stale.length > 0 ? await pastMeetings(tx, event.id, clock.now()) : []
  return stale.filter(({ meetingId }) => ended.every(({ id }) => id !== meetingId))
}

/** How many cards and sheets of each meeting have to be printed again. */
export const stalePrints = async (event: EventHead, tx: Tx = db()): Promise<StalePrints[]> =>
  (await loadMeetingsToReprint(event, tx)).map(countedStale)

/** Meetings with outdated prints. Runs one small query when only reports were printed, or nothing. Callers check permissions. */
export async function staleMeetings(event: EventHead, tx: Tx = db()): Promise<StaleMeeting[]> {
  const eventId = event.id
  const where = { eventId, meetingId: { not: null }, kind: { notIn: [...REPORT_KINDS] } }
  const groups = await tx.printRecord.groupBy({ by: ["meetingId"], where })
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
  const newest = published && { ...published, plan: await storedPlan(tx, published) }
  const releases = approved.map(({ plan, ...release }) => ({ ...release, meetingId: plan.meetingId }))
  const endedIds = (await pastMeetings(tx, eventId, clock.now())).map(({ id }) => id)
  let ofVersion: LoadPaper | undefined
  async function loaderOf({ version, plan }: PrintedMeeting): Promise<LoadPaper> {
    if (version !== "latest") return paperLoader(event, await withoutTakenOff(event, plan(), tx), tx)
    ofVersion ??= paperLoader(event, await withPresentPeople(event, plan(), tx), tx)
    return ofVersion
  }
  const found: (StaleMeeting | null)[] = []
  for (const printed of printedMeetings(records, newest, releases)) {
    if (endedIds.includes(printed.meetingId)) {
      found.push(staleByPlan(printed, wordsFor("zh-CN", "documents"), true))
      continue
    }
    const loadPaper = await loaderOf(printed)
    const ofCards = await loadPaper(documentInput.parse({ kind: "name-cards", meeting: printed.meetingId }))
    found.push(staleMeeting(printed, ofCards, await loadPapersOf(loadPaper, printed.records)))
  }
  return found.filter((meeting) => meeting !== null)
}
