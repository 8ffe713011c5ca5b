import { mayIssueLinks } from "@/lib/core/accounts/policy"
import { maySeePersonalData } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { eventTraits } from "@/lib/core/events/rules/assembly"
import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import { seatedPeople } from "@/lib/core/meetings/rules/needs-seat"
import { onSiteOf } from "@/lib/core/meetings/rules/remote"
import { pastMeetings } from "@/lib/core/people/queries/listing"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { isRoundHall } from "@/lib/core/venues/rules/round-hall"
import type { Actor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { draftSince } from "@/lib/session/itineraries/queries/draft-since"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import type { StaleWhole } from "../rules/printed/outdated"
import { hasNameList } from "../rules/programme/session-lists"
import type { DocumentInput, DocumentKind } from "../schema"
import type { LoadOrderedCards } from "../schema/cards"
import type { PrintedRecord, StalePrints } from "../schema/printed"
import { forMeeting, planToPrint } from "./plan"
import { type PrintMeeting, type PrintSheet, printSheet } from "./print-sheet"
import { printedRecords } from "./prints"
import { stalePrints } from "./stale-prints"
import { staleWhole } from "./stale-whole"

export type PrintPageData = {
  event: EventHead
  /** Published versions, newest first. */
  versions: readonly { number: number; publishedAt: Date | null }[]
  /** The version from which documents of the whole event are printed, or null for the draft. */
  version: number | null
  meetings: readonly PrintMeeting[]
  /** What can be printed for the chosen meeting; null when no meeting has a time yet. */
  sheet: PrintSheet | null
  /** Everything of the event that has to be printed again. */
  stale: readonly StalePrints[]
  staleWhole: StaleWhole
  hasUnpublishedChanges: boolean
  offersAgenda: boolean
  offersBadges: boolean
  /** The papers of the programme that would have something on them. */
  programmePapers: readonly DocumentKind[]
  offersCateringList: boolean
  /** Meal and wheelchair marks are personal data. */
  offersMarks: boolean
  prints: readonly PrintedRecord[]
}

/**
 * The data of the page 印制: what can be printed from a version (the newest, or the draft when nothing is published
 * yet) or from a release of the chosen meeting's seating plan. A dinner whose tables are unpublished opens in the draft.
 * `locale`: the language of seat names. Null = not found.
 */
export async function printPageData(
  actor: Actor,
  eventId: string,
  wanted: DocumentInput["version"],
  meetingId?: string,
  locale: Locale = officeLocale(),
  loadOrderedCards?: LoadOrderedCards,
): Promise<PrintPageData | null> {
  const access = await eventFor(actor, eventId)
  if (!access) return null
  const published = await db().planVersion.findMany({
    where: { eventId, status: "PUBLISHED" },
    orderBy: { number: "desc" },
    select: { id: true, number: true, publishedAt: true, draftRevision: true },
  })
  const versions = published.flatMap(({ number, publishedAt }) => (number === null ? [] : [{ number, publishedAt }]))
  const usual = versions.length === 0 ? "draft" : "latest"
  const whole = wanted === "latest" || typeof wanted === "object" ? usual : wanted
  const found = await planToPrint(actor, eventId, whole)
  if (!found.ok) return null
  const { followsCongressRules } = eventTraits(access.event)
  const since = published[0] && !followsCongressRules ? await draftSince(access.event, published[0]) : null
  const isUnpublished = wanted === "latest" && meetingId !== undefined && (since?.changes ?? 0) > 0
  if (isUnpublished && !isSeatedAtTables(found.value.plan, meetingId)) {
    const draft = await planToPrint(actor, eventId, "draft")
    if (draft.ok && isSeatedAtTables(draft.value.plan, meetingId))
      return printPageData(actor, eventId, "draft", meetingId, locale, loadOrderedCards)
  }
  const meetings = meetingsOf(found.value.plan, followsCongressRules)
  const ended = await pastMeetings(db(), eventId, clock.now())
  const toCome = meetings.filter((meeting) => ended.every(({ id }) => id !== meeting.id))
  const candidates = toCome.length > 0 ? toCome : meetings
  const chosen =
    meetings.find((meeting) => meeting.id === meetingId) ??
    candidates.find((meeting) => meeting.seated > 0) ??
    candidates[0]
  const records = await printedRecords(eventId)
  const shown = chosen && typeof wanted === "object" ? await planToPrint(actor, eventId, wanted, chosen.id) : found
  const ordered = chosen && (await loadOrderedCards?.(eventId, chosen.id, locale))
  const of = shown.ok ? shown.value : found.value
  return {
    event: access.event,
    versions,
    version: found.value.version,
    meetings,
    sheet: chosen ? await printSheet(await forMeeting(of, chosen.id), chosen, records, locale, ordered) : null,
    stale: await stalePrints(access.event),
    staleWhole: await staleWhole(eventId),
    offersCateringList: !followsCongressRules && maySeePersonalData(actor, access.membership),
    offersMarks: maySeePersonalData(actor, access.membership),
    hasUnpublishedChanges: (since?.changes ?? 0) > 0,
    offersAgenda: found.value.plan.meetings.some(({ cancelled, agenda }) => !cancelled && agenda.length > 0),
    offersBadges: mayIssueLinks(actor, access.membership),
    programmePapers: programmePapers(found.value.plan, isSmallMeeting(access.event)),
    prints: records,
  }
}

function isSeatedAtTables(plan: PlanSnapshot, meetingId: string): boolean {
  const seating = plan.seating.find((candidate) => candidate.meetingId === meetingId && candidate.seats.length > 0)
  const hall = hallOfChart(plan, seating)
  return hall !== undefined && isRoundHall(hallGeometry(hall.description))
}

/** A single meeting needs no grid, and has its own sign-in sheet. */
function programmePapers({ meetings }: PlanSnapshot, isSmall: boolean): DocumentKind[] {
  const scheduled = meetings.filter(({ cancelled, startsAt }) => !cancelled && startsAt !== null)
  const offered: [DocumentKind, boolean][] = [
    ["programme-grid", !isSmall && scheduled.length > 0],
    ["room-signs", scheduled.some(({ roomId }) => roomId !== null)],
    ["session-lists", !isSmall && scheduled.some(hasNameList)],
  ]
  return offered.filter(([, isOffered]) => isOffered).map(([kind]) => kind)
}

function meetingsOf(plan: PlanSnapshot, countsAbsent: boolean): PrintMeeting[] {
  const seated = new Map(plan.seating.map((seating) => [seating.meetingId, seating.seats.length]))
  return plan.meetings
    .filter((meeting) => !meeting.cancelled && meeting.startsAt !== null)
    .map((meeting) => ({
      id: meeting.id,
      title: meeting.title,
      startsAt: meeting.startsAt,
      seated: seated.get(meeting.id) ?? 0,
      expected: onSiteOf(meeting, plan.people, seatedPeople(meeting)).filter(
        (id) => countsAbsent || !meeting.away?.some(({ participationId }) => participationId === id),
      ).length,
      isOpen: meeting.open,
    }))
    .sort((a, b) => ((a.startsAt ?? "") < (b.startsAt ?? "") ? -1 : 1))
}
