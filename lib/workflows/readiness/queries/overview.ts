import { mayEditArea, mayReadFindings, mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { eventStage } from "@/lib/core/events/queries/stage"
import type { Cure } from "@/lib/core/findings/schema"
import { replyCountsFor } from "@/lib/core/guest-list/queries/table"
import { receiptTallies } from "@/lib/core/notices/queries/receipts"
import { mostOpen, sumOf } from "@/lib/core/notices/rules/tally"
import { namedOnList } from "@/lib/core/people/queries/listing"
import { hasLeftList } from "@/lib/core/people/rules/entry-kind"
import type { Category } from "@/lib/core/people/schema"
import { mandatesOf } from "@/lib/core/presence/queries/mandates"
import { deputiesInOffice, outOfOffice } from "@/lib/core/presence/rules/mandates"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { majorityOf, quorumOf } from "@/lib/day/attendance/rules/quorum"
import type { UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { blocksPublishing } from "@/lib/kernel/severity"
import { instantOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { WORK_REPORT_KINDS } from "@/lib/session/documents/schema/printed-reports"
import { draftSince } from "@/lib/session/itineraries/queries/draft-since"
import { mayPlanTasks } from "@/lib/session/tasks/policy"
import { tasksFor } from "@/lib/session/tasks/queries/tasks"
import { isOverdue } from "@/lib/session/tasks/rules/key-tasks"
import { type AtTheDoor, atTheDoor } from "../rules/at-the-door"
import { dayLines } from "../rules/day-lines"
import { preparationSteps } from "../rules/next-steps"
import { unseatedIn } from "../rules/unseated"
import type { DayLine } from "../schema"
import { type FindingStream, findingStream, type JudgedFinding } from "./stream"

export type OverviewDay = { iso: string; lines: DayLine[] }
export type OverviewFinding = JudgedFinding & { readonly cure: Cure | null }

const DUE_SHOWN = 6
const SLOWEST = 3
/** With more open findings than this, the plan is still in progress, and cures are computed only for the first ones. */
const WITH_CURE = 40

/**
 * The data of the overview: the days, findings that block publishing with a cure, missing answers, due tasks with their
 * owners. `days`: minutes since the epoch from midnight to midnight. Null when the actor may not see the event.
 */
export async function overviewFor(
  actor: UserActor,
  eventId: string,
  now: Date,
  days: (event: { startsOn: string; endsOn: string; zone: string }) => { iso: string; from: number; to: number }[],
) {
  const access = await eventFor(actor, eventId)
  if (!access) return null
  const { event, membership } = access
  const [stream, tasks, tallies, versions, counts, rooms, printed, stage] = await Promise.all([
    findingStream(event),
    tasksFor(actor, eventId),
    receiptTallies(eventId),
    db().planVersion.findMany({
      where: { eventId, status: { in: ["PUBLISHED", "PROPOSED", "CHECKED"] } },
      select: { id: true, number: true, status: true, publishedAt: true, draftRevision: true },
      orderBy: { proposedAt: "desc" },
    }),
    namedOnList(db(), eventId).then((where) => db().participation.groupBy({ by: ["category"], where, _count: true })),
    db().room.count(),
    db().printRecord.findFirst({ where: { eventId, kind: { notIn: [...WORK_REPORT_KINDS] } }, select: { id: true } }),
    eventStage(event, now),
  ])
  const mayRead = mayReadFindings(actor)
  const open = mayRead ? stream.findings.filter((finding) => finding.waived === null) : []
  const inTheWay = open.filter((finding) => finding.mendedAt === "schedule" && blocksPublishing(finding))
  const blocked = new Set(inTheWay.flatMap(({ meetingIds }) => meetingIds))
  const { meetings } = stream.snapshot.plan
  const byCategory = Object.fromEntries(counts.map((row) => [row.category, row._count])) as Partial<
    Record<Category, number>
  >
  // A mandate that ends before the event begins is over for its quorum.
  const opens = instantOf(event.startsOn, "00:00", event.zone) ?? now
  const out = outOfOffice(await mandatesOf(eventId), opens > now ? opens : now)
  // Somebody who has lost both their mandate and their place is subtracted once.
  const removed = stream.snapshot.plan.participants.filter((person) => hasLeftList(person) && out.has(person.id))
  const deputies = deputiesInOffice(event.settings.deputiesInOffice, (byCategory.DEPUTY ?? 0) + removed.length, out)
  const published = versions
    .filter((version) => version.status === "PUBLISHED")
    .sort((a, b) => (b.number ?? 0) - (a.number ?? 0))[0]
  const since = published && mayRead ? await draftSince(event, published) : null
  const receipts = sumOf(tallies)
  const tasksOpen = (tasks?.tasks ?? []).filter((task) => task.status !== "DONE")
  const preparation = {
    rooms,
    people: counts.length,
    meetings: meetings.length,
    seated: stream.snapshot.seating.length,
    unseated: unseatedIn(open),
    tasks: tasks?.tasks.length ?? 0,
    unowned: tasksOpen.filter((task) => task.ownerId === null).length,
    blocking: open.filter(blocksPublishing).length,
    published: published !== undefined,
    changed: since === null || since.changes > 0,
    unanswered: receipts.open,
    printed: printed !== null,
  }
  return {
    event,
    stage,
    preparation,
    steps: preparationSteps(preparation, stage),
    days: days(event).map(
      (day): OverviewDay => ({ iso: day.iso, lines: dayLines(meetings, blocked, day.from, day.to) }),
    ),
    hasMeetings: meetings.length > 0,
    findings: open.map(
      (finding, place): OverviewFinding => ({
        ...finding,
        cure: place < WITH_CURE ? (finding.cures?.()[0] ?? null) : null,
      }),
    ),
    waived: mayRead ? stream.findings.length - open.length : 0,
    byCategory,
    quorum: quorumOf(deputies, event.settings),
    majority: majorityOf(deputies),
    receipts,
    /** Where the event has a guest list, its totals stand for those of the receipts. */
    replies: receipts.total > 0 ? await replyCountsFor(actor, eventId) : null,
    /** The delegations with most missing answers. */
    slowest: mostOpen(tallies, SLOWEST),
    taskCounts: { open: tasksOpen.length, overdue: tasksOpen.filter((task) => isOverdue(task, now)).length },
    mayPlanTasks: mayPlanTasks(actor, membership),
    due: tasksOpen.slice(0, DUE_SHOWN),
    version: published
      ? {
          number: published.number ?? 0,
          publishedAt: published.publishedAt?.toISOString() ?? "",
          /** How far the draft is from it; null for those who may not read findings. */
          since,
        }
      : null,
    pending: versions.find((version) => version.status !== "PUBLISHED")?.status ?? null,
    /** For those who keep the doors instead of the plan: whom to expect where. */
    doors: mayRead ? [] : doorsOf(stream.snapshot, now),
    hasPeople: counts.length > 0,
    mayRun: mayRunEvent(actor, membership),
    mayEditMeetings: mayEditArea(actor, membership, "meetings"),
    mayEditPeople: mayEditArea(actor, membership, "people"),
  }
}
function doorsOf({ plan, seating }: FindingStream["snapshot"], now: Date): AtTheDoor[] {
  const rooms = new Map(plan.rooms.map((room) => [room.id, roomTitle(room)]))
  const seated = new Set(seating.map(({ meetingId }) => meetingId))
  return atTheDoor(plan.meetings, seated, (id) => (id && rooms.get(id)) || "", toMinutes(now))
}

export type Overview = NonNullable<Awaited<ReturnType<typeof overviewFor>>>
