import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { withPastDetails } from "@/lib/core/people/queries/past-details"
import { headCountsOf, registerWords } from "@/lib/day/attendance/queries/book"
import { scriptSentence } from "@/lib/day/attendance/rules/papers"
import type { MeetingInEvent } from "@/lib/day/attendance/schema/inputs"
import { spokenVotingOf } from "@/lib/day/votes/queries"
import { pollsOf, pollWords } from "@/lib/day/votes/queries/polls"
import { spokenPolls } from "@/lib/day/votes/rules/poll-spoken"
import type { Actor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import type { Tx } from "@/lib/platform/db"
import { db } from "@/lib/platform/db"
import { judgedFindings } from "@/lib/schedule/conflicts/queries/findings"
import { situationsIn } from "@/lib/seating/queries/situation"
import { stageFactsOf } from "@/lib/seating/queries/stages"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { mayReadTasks } from "@/lib/session/tasks/policy"
import { mayCallSteps } from "../policy"
import type { StoredSheet } from "../schema"
import { printedMarks, runContent } from "../schema"
import { busesAfter } from "./buses"
/** The run sheets of an event, or that of one meeting. Callers check permissions. */
export const runSheetsOf = async (eventId: string, tx: Tx = db(), only?: string): Promise<StoredSheet[]> =>
  (await tx.runSheet.findMany({ where: { meetingId: only, meeting: { eventId } }, orderBy: { meetingId: "asc" } })).map(
    ({ content, printed, ...row }) => ({ ...row, ...runContent.parse(content), printed: printedMarks.parse(printed) }),
  )

/** What the published version has to say of a meeting too, or its sheet is a draft. */
const AS_PUBLISHED = ["title", "roomId", "cancelled", "agenda"] as const

/** A meeting's sheet, if it has one, and what that refers to. Null when the event has no such meeting. Callers check permissions. */
export async function sheetWithContext(event: EventHead, meetingId: string, tx: Tx = db()) {
  const input = { eventId: event.id, meetingId }
  const [{ plan: drafted }, [sheet], counts, latest, voting, polls] = await Promise.all([
    judgedFindings(event, tx),
    runSheetsOf(event.id, tx, meetingId),
    headCountsOf(input, tx),
    latestPublished(tx, event.id),
    spokenVotingOf(input, tx),
    pollsOf(input, tx),
  ])
  const { people } = await withPastDetails({ people: drafted.participants }, event.id, meetingId, tx)
  const plan = { ...drafted, participants: people }
  const meeting = plan.meetings.find(({ id }) => id === meetingId)
  if (!meeting) return null
  const stages = await stageFactsOf(await situationsIn({ eventId: event.id, ...plan }, meetingId, tx), tx)
  const count = counts.find(({ figures }) => figures.purpose === "opening")
  const counted = count && {
    ...count.figures.tally,
    sentence: scriptSentence(count, event.zone, registerWords("zh-CN")),
  }
  const out = latest?.snapshot.meetings.find(({ id }) => id === meetingId)
  const unpublished =
    !out?.startsAt ||
    toMinutes(new Date(out.startsAt)) !== meeting.from ||
    !isSame(pick(out, AS_PUBLISHED), pick(meeting, AS_PUBLISHED))
  return {
    sheet,
    unpublished,
    buses: await busesAfter(meetingId, tx),
    published: latest?.snapshot,
    context: {
      event,
      plan,
      meeting,
      counted,
      voting,
      polls: spokenPolls(polls, pollWords("zh-CN")),
      rostrum: stages.find((stage) => stage.meetingId === meetingId)?.rostrum ?? [],
    },
  }
}

/** The same for a user. Null when they may not see it. */
export async function runSheetFor(actor: Actor, { eventId, meetingId }: MeetingInEvent) {
  const access = await eventFor(actor, eventId)
  const found = access && mayReadTasks(actor) && (await sheetWithContext(access.event, meetingId))
  return found
    ? {
        ...found,
        mayEditAgenda: mayEditArea(actor, access.membership, "meetings"),
        mayEdit: mayCallSteps(actor, access.membership),
      }
    : null
}

/** The meetings that take place, earliest first, and whether each has a sheet. Callers check permissions. */
export const meetingsWithSheets = (eventId: string) =>
  db().meeting.findMany({
    where: { eventId, cancelledAt: null, OR: [{ startsAt: { not: null } }, { runSheet: { isNot: null } }] },
    select: {
      id: true,
      title: true,
      kind: true,
      startsAt: true,
      room: { select: { name: true } },
      runSheet: { select: { revision: true } },
    },
    orderBy: [{ startsAt: "asc" }, { position: "asc" }],
  })
