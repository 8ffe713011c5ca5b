import type { Writing } from "@/lib/core/contracts/change"
import { setAgendaAndCalls } from "@/lib/core/meetings/store/agenda"
import type { UserActor } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import { pickJoinDetails } from "@/lib/kernel/joining/details"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import type { Zone } from "@/lib/kernel/zoned"
import { readInput } from "@/lib/platform/input"
import { putChartBack } from "@/lib/seating/store/put-back"
import { changedTask } from "@/lib/session/tasks/rules/task"
import { openTasks, writeTasks } from "@/lib/session/tasks/store/write"
import type { SmallMeeting } from "../queries/meeting"
import { timesOf } from "../queries/start"
import { agendaLine } from "../rules/agenda"
import { correctInput, NO_CHAIR } from "../schema"
import type { MeetingCopy } from "../schema/step"
import { writeCorrection } from "./correct"
import { seatAfterLeave } from "./seat-by-rank"

type Copies = { readonly current: MeetingCopy; readonly wanted: MeetingCopy }

/** The edit form that leads to the wanted meeting. It leaves the agenda and the owners, and calls nobody for an item. */
function formFor({ current, wanted }: Copies, zone: Zone): object {
  const { people, from, to } = wanted
  const personIds = people.map(({ personId }) => personId)
  return {
    ...pick(wanted, ["title", "note", "contactName", "contactPhone"]),
    roomId: wanted.roomId ?? "",
    ...pickJoinDetails(wanted),
    onlineIds: wanted.onlineIds ?? [],
    assignsSeats: wanted.chart !== null,
    ...(from !== null && to !== null && timesOf(fromMinutes(from), fromMinutes(to), zone)),
    restricted: wanted.restricted ?? undefined,
    personIds,
    parts: Object.fromEntries(people.map(({ personId, part }) => [personId, part])),
    without: current.people.map(({ personId }) => personId).filter((id) => !personIds.includes(id)),
    wholeMeeting: personIds,
    asListed: true,
    chair: people.find(({ id }) => id === wanted.chairId)?.personId ?? NO_CHAIR,
    agenda: current.agenda.map(agendaLine).join("\n"),
  }
}

async function putAgendaBack(
  { tx, actor, event }: Writing<UserActor>,
  meetingId: string,
  { current, wanted }: Copies,
): Promise<Outcome<unknown>> {
  if (isSame(current.agenda, wanted.agenda) && wanted.calls.length === 0) return accept(null)
  const { revision } = await tx.meeting.findUniqueOrThrow({ where: { id: meetingId } })
  const calls = new Map(wanted.calls.map(({ participationId, ...call }) => [participationId, call]))
  return setAgendaAndCalls(actor, { eventId: event.id, meetingId, revision, items: wanted.agenda }, calls)
}

async function putOwnersBack(
  { tx, actor, event, now }: Writing<UserActor>,
  { current, wanted }: Copies,
): Promise<Outcome<unknown>> {
  if (isSame(current.keyTasks, wanted.keyTasks)) return accept(null)
  const open = await openTasks(tx, actor, event.id)
  if (!open.ok) return open
  const owners = new Map(wanted.keyTasks.map(({ id, ownerId }) => [id, ownerId]))
  const put = open.value.tasks
    .filter(({ id, ownerId }) => owners.has(id) && owners.get(id) !== ownerId)
    .map((task) => changedTask(task, { ownerId: owners.get(task.id) ?? null }, now))
  const drop = current.keyTasks.map(({ id }) => id).filter((id) => !owners.has(id))
  return writeTasks(open.value, actor, "task.assign", { put, drop })
}

/** Edits a locked meeting so that it is as in an earlier copy, seats included. Tells no attendee. Refusals: those of an edit. */
export async function putMeetingBack(
  writing: Writing<UserActor>,
  small: SmallMeeting,
  copies: Copies,
): Promise<Outcome<unknown>> {
  const { tx, actor, event, now } = writing
  const { id: meetingId, revision } = small.meeting
  const input = readInput(correctInput, { ...formFor(copies, event.zone), meetingId, revision })
  if (!input.ok) return refuse({ code: "step_final" })
  const corrected = await writeCorrection(tx, actor, small, input.value, now)
  if (!corrected.ok) return corrected
  const agenda = await putAgendaBack(writing, meetingId, copies)
  if (!agenda.ok) return agenda
  const owners = await putOwnersBack(writing, copies)
  const { chart } = copies.wanted
  if (!owners.ok || !chart) return owners
  const meeting = { eventId: event.id, meetingId }
  const seated = await putChartBack(tx, actor, meeting, chart)
  return seated.ok ? seatAfterLeave(tx, actor, meeting) : seated
}
