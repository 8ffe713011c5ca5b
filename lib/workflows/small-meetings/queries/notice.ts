import { isDeepStrictEqual } from "node:util"
import { routedPeople } from "@/lib/core/channels/queries"
import { hasOpenChannel } from "@/lib/core/channels/rules"
import { authorsOf, mayCheckVersion, maySeeJoinDetails, maySeePersonalData } from "@/lib/core/events/policy"
import { hideJoinDetails, isRemote } from "@/lib/core/meetings/rules/remote"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { loadNamedIds } from "@/lib/core/people/queries/placeholders"
import { maskedPhone } from "@/lib/core/people/rules/masked-phone"
import type { UserActor } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import { frozenPlan, latestPublished, type VersionHead, versionHeads } from "@/lib/session/itineraries/queries/versions"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { hasSeriesChangedSince, loadSeriesLines } from "@/lib/session/series/queries/overview"
import { loadToldIds, stepOf } from "@/lib/workflows/publishing/queries/addressees"
import { loadAttachmentLines } from "@/lib/workflows/publishing/queries/attachment-lines"
import { unpublishedChanges } from "@/lib/workflows/publishing/queries/late-told"
import { noticeSenderOf } from "@/lib/workflows/publishing/queries/notice-sender"
import { noticeWording } from "@/lib/workflows/publishing/queries/wording"
import {
  meetingNoticeWords,
  NOTICE_OCCASIONS,
  type NoticeOccasion,
  occasionsOf,
} from "@/lib/workflows/publishing/rules/meeting-notice"
import { differsBeyondLeave, differsFrom, hasRenamedRoom } from "../rules/unsent"
import { assignsSeats, checkerFor, roomObstacle, type SmallMeeting } from "./meeting"
import { differsFromSent } from "./unsent"

type NoticeText = { occasion: NoticeOccasion; title: string; body: string; names: string[] }
/** Somebody whom no message reaches, with what there is to find them by. */
export type Unreached = { id: string; name: string; unit: string; phone: string; hasMail: boolean }

export type NoticePageData = {
  /** unsent: nothing has gone out yet. changed: something has, and is out of date. */
  state: "unsent" | "changed" | "checking" | "sent"
  /** Pages and calendars still have an earlier name or address of the room. */
  hasOldNames: boolean
  /** What goes out next, or what went out last. */
  texts: NoticeText[]
  /** The whole notice as it now stands, to post again before the meeting. "" unless all of it has been sent. */
  reminder: string
  unreached: Unreached[]
  sentAt: Date | null
  /** Whom the press goes to; "" = straight to the people. */
  checkerName: string
  /** The proposal that the reader can check. */
  versionToCheck: string | null
  returned: { by: string; reason: string } | null
  room: Awaited<ReturnType<typeof roomObstacle>>
  unseated: string[]
}

/** Whether a version only gives a unit's place another holder, which is no notice of the meeting. */
function isHandOver(before: PlanSnapshot, after: PlanSnapshot): boolean {
  const holders = new Map(before.people.map(({ id, personId }) => [id, personId]))
  return (
    after.people.some(({ id, personId }) => holders.has(id) && holders.get(id) !== personId) &&
    isDeepStrictEqual(before.meetings, after.meetings)
  )
}

/** The ids of the versions with a notice, except those that only repeat the previous text to the units' places. */
async function loadAnnouncedIds(eventId: string): Promise<Set<string | null>> {
  const others = { participationId: { notIn: await loadNamedIds(eventId) } }
  const notices = await db().notice.findMany({
    where: { eventId, kind: "PUBLISHED" },
    orderBy: { id: "asc" },
    select: { versionId: true, body: true, recipients: { where: others, select: { id: true } } },
  })
  const news = notices.filter(({ body, recipients }, at) => recipients.length > 0 || body !== notices[at - 1]?.body)
  return new Set(news.map(({ versionId }) => versionId))
}

/** The two plans between which the shown notice lies: the next to go out, or else the last that told anybody. */
async function shownStep({ event }: SmallMeeting, heads: readonly VersionHead[], next: PlanSnapshot | null) {
  const published = heads
    .filter(({ status }) => status === "PUBLISHED")
    .sort((a, b) => (b.number ?? 0) - (a.number ?? 0))
  const planOf = async (head: VersionHead | undefined) => (head ? frozenPlan(db(), event.id, head.id) : null)
  if (next) return { before: await planOf(published[0]), after: next, versionId: null, sentAt: null, authorId: null }
  const announcedIds = await loadAnnouncedIds(event.id)
  for (const [at, head] of published.entries()) {
    const previous = published[at + 1]
    if (previous && announcedIds.size > 0 && !announcedIds.has(head.id)) continue
    const [before, after] = await Promise.all([planOf(previous), planOf(head)])
    if (after && !(before && isHandOver(before, after)))
      return { before, after, versionId: head.id, sentAt: head.publishedAt ?? null, authorId: head.authorId }
  }
  return null
}

async function unreachedOf(
  actor: UserActor,
  small: SmallMeeting,
  plan: PlanSnapshot,
  ids: string[],
): Promise<Unreached[]> {
  const { open, people } = await routedPeople(db(), small.event.id, ids)
  const { maskPhones } = await officeSettingsOf()
  const shown = (phone: string): string =>
    !maySeePersonalData(actor, small.membership) ? "" : maskPhones ? maskedPhone(phone) : phone
  const units = new Map(plan.people.map(({ id, unit }) => [id, unit]))
  return people
    .filter(({ route }) => !hasOpenChannel(open, route))
    .map(({ id, name, phone, email }) => ({
      id,
      name,
      unit: units.get(id) ?? "",
      phone: shown(phone),
      hasMail: email !== "",
    }))
}

/** Where the notice of a small meeting stands, with whom it tells and in which words. `small` comes from `smallMeetingFor`. */
export async function noticePageData(actor: UserActor, small: SmallMeeting): Promise<NoticePageData> {
  const { event, meeting, membership } = small
  const [current, last, heads, sender, checker, room] = await Promise.all([
    draftPlan(db(), event),
    latestPublished(db(), event.id),
    versionHeads(db(), event.id),
    noticeSenderOf(db(), event),
    checkerFor(db(), small.bodyId, actor.id),
    roomObstacle(db(), meeting),
  ])
  const [newest] = heads
  const proposal = heads.find(({ status }) => status === "PROPOSED")
  const proposed = proposal && (await frozenPlan(db(), event.id, proposal.id))
  const isChecking = proposed && !differsFrom(proposed, current) && (checker !== null || proposal.authorId !== actor.id)
  const isChanged = last && (await differsFromSent(db(), event, last.snapshot, current))
  const state = isChecking ? "checking" : !last ? "unsent" : isChanged ? "changed" : "sent"
  const step = await shownStep(small, heads, state === "sent" ? null : current)
  const { before, after, sentAt } = step ?? { before: null, after: current, sentAt: null }
  const reading = { tx: db(), event, now: sentAt ?? clock.now() }
  const version = await stepOf(reading, {
    before,
    after,
    changeIds: sentAt ? [] : await unpublishedChanges(db(), event.id, true),
  })
  const authorId = step?.authorId ?? (isChecking ? proposal.authorId : actor.id)
  const addressees = await loadToldIds(reading, version, [authorId])
  const occasions = occasionsOf(before, after, version.changes)
  const wording = noticeWording(officeLocale())
  // The later dates are worded as they now stand, which a notice that has been sent may not have said.
  const isBehind = sentAt !== null && (await hasSeriesChangedSince(db(), event.id, sentAt))
  const laterOf = isBehind ? undefined : await loadSeriesLines(db(), event)
  const where = { eventId: event.id, kind: "PUBLISHED" as const, versionId: step?.versionId }
  const issued = step?.versionId ? await db().notice.findFirst({ where, select: { id: true } }) : null
  const fileLines = issued ? await loadAttachmentLines(db(), event.id, issued.id) : sender.fileLines
  const forReader = (plan: PlanSnapshot): PlanSnapshot =>
    maySeeJoinDetails(actor, membership) ? plan : { ...plan, meetings: plan.meetings.map(hideJoinDetails) }
  const worded = { before: version.before && forReader(version.before), after: forReader(version.after) }
  const texts = NOTICE_OCCASIONS.map((occasion): NoticeText => {
    const people = after.people
      .filter(({ id }) => addressees.has(id) && occasions.get(id) === occasion)
      .sort((a, b) => a.listNumber - b.listNumber)
    // The text is for all of them, so it names the room if anybody comes there.
    const invited = people.filter(({ forUnit }) => !forUnit)
    const later = laterOf?.(
      officeLocale(),
      (invited.find(({ attendsOnline }) => !attendsOnline) ?? invited[0])?.personId,
    )
    return {
      occasion,
      ...meetingNoticeWords(occasion, worded, { ...sender, later, fileLines }, wording),
      names: people.map(({ name }) => name),
    }
  })
  const hasNews = isChanged && (await differsFromSent(db(), event, last.snapshot, current, differsBeyondLeave))
  const isCurrent = last && !meeting.cancelledAt && !hasNews
  const whole =
    isCurrent && meetingNoticeWords("invited", { before: null, after: forReader(last.snapshot) }, sender, wording)
  const { attend = [], away = [] } = current.meetings[0] ?? {}
  const placed = new Set([...(current.seating[0]?.seats ?? []), ...away].map(({ participationId }) => participationId))
  return {
    state,
    hasOldNames: state === "sent" && last !== null && hasRenamedRoom(last.snapshot, current),
    texts: texts.filter(({ names }) => names.length > 0),
    reminder: whole ? `${whole.title}\n${whole.body}` : "",
    unreached: await unreachedOf(actor, small, after, [...addressees]),
    sentAt,
    checkerName: checker && checker !== "missing" ? checker.name : "",
    versionToCheck: isChecking && mayCheckVersion(actor, membership, authorsOf(proposal)) ? proposal.id : null,
    returned:
      newest?.status === "RETURNED" && state !== "sent"
        ? { by: newest.checkerName ?? "", reason: newest.returnReason ?? "" }
        : null,
    room,
    unseated: (await assignsSeats(db(), meeting))
      ? current.people
          .filter((person) => attend.includes(person.id) && !placed.has(person.id) && !isRemote(meeting, person))
          .map(({ name }) => name)
      : [],
  }
}
