import { DEFAULT_MEALS } from "@/lib/core/events/schema"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { RoomDto } from "@/lib/core/venues/schema"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import type { TaskForRules } from "@/lib/session/tasks/rules/key-tasks"
import { KEY_TASK_KINDS } from "@/lib/session/tasks/schema"
import { room } from "@/tests/support/plain"
import { cleanEvent, meeting, NINE, type Open, scopeOf } from "./clean-event"

const DAY = 1440
/** Working days, counted from Wednesday. */
const DAYS = [0, 1, 2, 5, 6, 7]

/** Six plenaries of an hour on six mornings, each in a hall of its own that was asked for, each with its key tasks. */
export function cleanSchedule() {
  const meetings = DAYS.map((day, at) => ({
    ...meeting(`p${at}`, `第${"一二三四五六"[at]}次全体会议`, "PLENARY", NINE + day * DAY),
    roomId: `${at + 1}号厅`,
    equipment: ["音响"],
  }))
  const rooms: Open<RoomDto>[] = [
    ...meetings.map(({ roomId }) => room(roomId, { equipment: ["音响"], opensAt: 480, needsApproval: true })),
    room("休息室"),
    room("宾馆会议室", { venueId: "hotel", venueName: "宾馆" }),
  ].map((given) => structuredClone(given) as Open<RoomDto>)
  const plan: Open<Required<ConflictPlan>> = {
    ...cleanEvent().plan,
    meetings,
    rooms,
    travel: { "hall>hotel": 20, "hotel>hall": 20 },
    settings: { meals: DEFAULT_MEALS, holidays: true },
    confirmations: meetings.map(({ id, roomId, from, to }) => ({
      meetingId: id,
      roomId,
      from: from ?? 0,
      to: to ?? 0,
      status: "CONFIRMED",
    })),
  }
  const tasks: TaskForRules[] = meetings.flatMap(({ id }) =>
    KEY_TASK_KINDS.map((kind) => ({ meetingId: id, kind, ownerId: "s0" })),
  )
  return { plan, tasks }
}

type Fault = (schedule: ReturnType<typeof cleanSchedule>, n: number) => unknown

const change = <T extends object>(all: readonly T[], n: number, patch: Partial<T>) =>
  Object.assign(all[n % 6] ?? {}, patch)
const inRoom =
  (patch: (n: number) => Partial<RoomDto>): Fault =>
  ({ plan }, n) =>
    change<RoomDto>(plan.rooms, n, patch(n))
/** Another meeting of the deputies, so many minutes after a plenary begins. */
const beside =
  (after: (n: number) => number, patch: (plenary: MeetingPlan) => Partial<Open<MeetingPlan>> = () => ({})): Fault =>
  ({ plan }, n) => {
    const plenary = plan.meetings[n % 6] as MeetingPlan
    const added = { ...meeting("added", "座谈会", "OTHER", (plenary.from ?? 0) + after(n)), roomId: "休息室" }
    plan.meetings.push({ ...added, ...patch(plenary) })
  }

export const SCHEDULE_FAULTS: Record<string, Fault> = {
  room_taken(schedule, n) {
    inRoom(() => ({ needsApproval: false }))(schedule, n)
    beside(
      () => 30 + n,
      ({ roomId }) => ({ roomId, scopes: [scopeOf("STAFF")] }),
    )(schedule, n)
  },
  person_twice: beside((n) => 30 + n),
  travel_too_short: beside(
    (n) => 70 + (n % 10),
    () => ({ roomId: "宾馆会议室" }),
  ),
  room_too_small: inRoom((n) => ({ layouts: [{ layout: "课桌式", capacity: 72 - n }] })),
  room_closed: inRoom((n) => (n % 2 ? { closesAt: 600 - n } : { opensAt: 570 + n })),
  child_outside_parent: beside(
    (n) => -60 - n,
    ({ id }) => ({ parentId: id }),
  ),
  child_against_parent: beside(
    (n) => 30 + n,
    ({ id }) => ({ parentId: id }),
  ),
  no_room: ({ plan }, n) => change(plan.meetings, n, { roomId: null }),
  people_unknown: ({ plan }, n) =>
    change(plan.meetings, n, { scopes: n % 2 ? [] : [{ ...scopeOf("有关部门负责人"), kind: "TEXT" }] }),
  equipment_missing: inRoom(() => ({ equipment: ["白板"] })),
  order_broken: beside(
    (n) => 70 + n,
    ({ id }) => ({ waitsFor: [{ meetingId: id, minutes: 30, days: 0 }] }),
  ),
  break_too_short: beside(
    (n) => 150 + n,
    ({ from }) => ({ to: (from ?? 0) + 300 }),
  ),
  day_off: ({ plan }, n) =>
    plan.meetings.push({ ...meeting("added", "视察", "OTHER", NINE + (3 + (n % 2)) * DAY + n), roomId: "休息室" }),
  room_unconfirmed: ({ plan }, n) =>
    change(
      plan.confirmations,
      n,
      [{ status: "REQUESTED" }, { status: "DECLINED" }, { from: NINE - 30 }][n % 3] as object,
    ),
  task_without_owner: ({ tasks }, n) => (n % 2 ? tasks.splice(n, 1) : Object.assign(tasks[n] ?? {}, { ownerId: null })),
}
