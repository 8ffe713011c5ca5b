import type { Reporting } from "@/lib/core/contracts/change"
import { isSmallMeeting, OFFICE_ID } from "@/lib/core/events/schema"
import { beforeRescheduling } from "@/lib/core/events/store/draft"
import { collectAddressees } from "@/lib/core/notices/store/tell-people"
import { unnoted } from "@/lib/core/undo-steps/store/keep-step"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept } from "@/lib/kernel/outcome"
import { tellDriversOfRestored, watchDrivers } from "@/lib/logistics/buses/store/tell-drivers"
import { beforeCommit } from "@/lib/platform/db"
import { supposePresent } from "@/lib/schedule/bookings/store/time-away"
import { seatsByGivenRank } from "@/lib/seating/rules/top-table"
import { fillInSeats } from "@/lib/seating/store/seat-everybody"
import { followMeetingChanges } from "@/lib/session/shifts/store/write"
import { clearMarks } from "@/lib/session/tasks/store/marks"
import { listUnaddressedOwners } from "@/lib/session/tasks/store/remind"
import { watchTasks } from "@/lib/session/tasks/store/tell"
import {
  cameBack,
  leaveBegan,
  leaveEnds,
  timeAwayBegan,
  timeAwayEnded,
} from "@/lib/workflows/late-change/store/absences"
import { writingIn } from "@/lib/workflows/late-change/store/announce"
import { peopleRegrouped } from "@/lib/workflows/late-change/store/regrouped"
import { type Places, peopleGo, peopleReturned } from "@/lib/workflows/late-change/store/removals"
import { giveRolesBack } from "@/lib/workflows/late-change/store/roles-back"
import { findHeld, followUnpublished } from "@/lib/workflows/publishing/store/at-once"
import { attempt } from "@/lib/workflows/publishing/store/carry-out"
import type { InEvent } from "../rules/changes"
import { catchUpReturned, confirmOwnLeave, followAnswers, tellReturned } from "./answers"
import type { Edited } from "./watch"

/** What an edit takes away. The modules can only pass on or free what belongs to it while its rows exist. */
export type Losses = Pick<Edited, "leavesEnded" | "awayEnded"> &
  Readonly<Record<"people" | "meetings", readonly Places[]>>
export const NO_LOSSES: Losses = { leavesEnded: [], awayEnded: [], people: [], meetings: [] }

const byEvent = (rows: readonly InEvent[]): Places[] =>
  Array.from(
    groupedBy(rows, ({ eventId }) => eventId),
    ([eventId, own]) => ({ eventId, ids: own.map(({ id }) => id).sort() }),
  )

export const lossesOf = ({ leavesEnded, awayEnded, removed, plans }: Edited): Losses => ({
  awayEnded: leavesEnded.length > 0 ? awayEnded : [],
  leavesEnded: leavesEnded.toSorted(),
  people: byEvent(removed),
  meetings: byEvent(plans.flatMap(({ event, deleted }) => deleted.map((id) => ({ id, eventId: event.id })))),
})

type Rest = () => Promise<unknown>

/** Seconds for which the news of a task waits after an edit of its meeting, so that the next edit or an undo replaces it. */
const TASK_NEWS_WAIT = 180

/** Tasks follow the draft where nothing is published. A small meeting's edits count at once, and delay their messages themselves. */
export function followTasks(reporting: Reporting): void {
  const { tx } = reporting
  const watched = new Set<string>()
  beforeRescheduling(tx, async (event) => {
    if (watched.has(event.id)) return
    watched.add(event.id)
    const watch = isSmallMeeting(event) ? { followsFinished: true } : { waitSeconds: TASK_NEWS_WAIT }
    const { before, tell } = await watchTasks({ ...reporting, event }, watch)
    if (before.size > 0) beforeCommit(tx, async () => accept(await unnoted(tx, tell).then(() => null)))
  })
}

/** Runs before the rows are written. Returns what is left to do afterwards. */
export async function followLosses(reporting: Reporting, losses: Losses): Promise<Rest[]> {
  const { leavesEnded, awayEnded, people, meetings } = losses
  const rest: Rest[] = []
  // An undo names everybody whom it tells.
  if (leavesEnded.length + people.length > 0) collectAddressees(reporting.tx)
  await supposePresent(reporting.tx, awayEnded, async () => {
    for (const id of leavesEnded) rest.push(await leaveEnds(reporting, id))
  })
  for (const places of people) await peopleGo(reporting, places)
  for (const { eventId, ids } of meetings) {
    const writing = await writingIn(reporting, eventId)
    if (!writing) continue
    const byActor = { ...writing, actor: reporting.actor }
    rest.push(await findHeld(byActor, ids), await watchDrivers(byActor))
  }
  return rest
}

/** A death counts in each event that had not ended before its day. */
async function followDeath(reporting: Reporting, { personId, day }: Edited["deaths"][number]): Promise<void> {
  const rows = await reporting.tx.participation.findMany({
    where: { personId, event: { archivedAt: null, endsOn: { gte: day ?? "" }, id: { not: OFFICE_ID } } },
    orderBy: { eventId: "asc" },
  })
  for (const places of byEvent(rows)) await (day === null ? peopleReturned : peopleGo)(reporting, places)
}

async function followMeetings(reporting: Reporting, plan: Edited["plans"][number]): Promise<void> {
  const { event, cancelled, restored, withOtherAttendees } = plan
  const writing = { ...reporting, event }
  if (cancelled.length + restored.length > 0) await followUnpublished(writing, { cancelled, restored })
  // If a seating plan refuses, the edit stands and the checks name the seats.
  for (const meetingId of seatsByGivenRank(event.settings) ? withOtherAttendees : [])
    await attempt(reporting.tx, () => fillInSeats(writing, meetingId))
}

/** What remains to be done once the rows are written, in its order. */
export function consequencesOf(reporting: Reporting, edited: Edited): Rest[] {
  const each = <T>(items: readonly T[], follow: (own: Reporting, item: T) => Promise<unknown>): Rest[] =>
    items.map((item) => async () => void (await follow(reporting, item)))
  const regrouped = Array.from(
    groupedBy(edited.regrouped, ({ eventId }) => eventId),
    ([eventId, own]) => ({
      eventId,
      moves: own.map(({ id, from, to }) => ({ id, from, to })),
      withDuty: own.filter(({ hasNewDuty }) => hasNewDuty).map(({ id }) => id),
    }),
  )
  const plans = edited.plans.filter(
    (plan) => plan.cancelled.length + plan.restored.length + plan.withOtherAttendees.length > 0,
  )
  const added = new Set(edited.plans.flatMap((plan) => plan.added))
  const taskIds = edited.restoredTasks.flatMap(({ id, meetingId }) => (added.has(meetingId ?? "") ? id : []))
  return [
    ...each(taskIds.length > 0 ? [taskIds] : [], ({ tx }, ids) => clearMarks(tx, ids)),
    ...each(byEvent(edited.listed), peopleReturned),
    ...each(edited.awayEnded, timeAwayEnded),
    // A yes to one meeting overrides leave from more, and ends no row.
    ...each(edited.joining.length > 0 ? [edited.joining] : [], (own, ids) =>
      giveRolesBack(own, { presence: { some: { id: { in: [...ids] } } } }),
    ),
    ...each(edited.returns, cameBack),
    ...each(edited.leavesBegun, leaveBegan),
    ...each(edited.leavesBegun.length > 0 ? [edited.leavesBegun] : [], confirmOwnLeave),
    ...each(edited.awayBegun, timeAwayBegan),
    ...each(edited.deaths, followDeath),
    ...each(regrouped, peopleRegrouped),
    ...each(plans, followMeetings),
    ...each(edited.plans, (own, { event }) => followMeetingChanges({ ...own, event })),
    ...each(
      edited.plans.filter((plan) => plan.added.length > 0),
      (own, plan) => tellDriversOfRestored({ ...own, event: plan.event }, plan.added),
    ),
    ...each(edited.answered ? [edited.answered] : [], followAnswers),
    ...each(edited.returning.length > 0 ? [edited.returning] : [], tellReturned),
    ...each(edited.returning.length > 0 ? [edited.returning] : [], catchUpReturned),
    ...each(edited.assignedIn, async (own, eventId) => {
      const writing = await writingIn(own, eventId)
      if (writing) await listUnaddressedOwners(writing)
    }),
  ]
}
