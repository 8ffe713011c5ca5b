import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { inEventAs } from "@/lib/core/events/store/lock"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import type { StepRules } from "@/lib/core/undo-steps/schema/rows"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import type { UserActor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { mayPlanLogistics } from "../policy"
import { busesOf, type EventBuses, publishedBuses } from "../queries/buses"
import { changedRides } from "../rules/changes"
import { rideText } from "../rules/words"
import type { BusSeat } from "../schema"
import { busTables } from "../tables"

/** The names of those whom no message has reached. */
export type ToCall = { toCall: string[] }

/** Tells the riders whose rides have changed, and new leaders. */
async function tellRiders({ tx, event, now }: Writing, before: EventBuses, after: EventBuses): Promise<ToCall> {
  const changes = changedRides(before.buses.shuttles, after.buses.shuttles, toMinutes(now))
  const leaders = new Map(before.buses.buses.map(({ id, leaderId }) => [id, leaderId]))
  const newlyLed = after.buses.buses.filter(({ id, leaderId }) => leaderId && leaders.get(id) !== leaderId)
  const words = (locale: Locale, id: string) => {
    const t = wordsFor(locale, "buses")
    const wording = { t, zone: event.zone, locale }
    const { gained = [], lost = [] } = changes.get(id) ?? {}
    const lines = [
      ...newlyLed.filter(({ leaderId }) => leaderId === id).map(({ name }) => t("mail.leads", { bus: name })),
      ...gained.map((ride) => t("mail.gained", { ride: rideText(ride, wording) })),
      ...lost.map((ride) => t("mail.lost", { ride: rideText(ride, wording) })),
    ]
    return { title: t("mail.title"), body: "", lines }
  }
  const to = [...new Set([...changes.keys(), ...newlyLed.map(({ leaderId }) => leaderId)])]
  return {
    toCall: to.length > 0 ? (await tellPeople(tx, event, { key: `buses:${newId()}`, to, words }, now)).toCall : [],
  }
}

/** The holds of vehicles and the requests for pick-ups are worked out again from these tables. */
export const BUS_STEPS: StepRules = { area: "buses", namedBy: ["bus", "arrival"], only: Object.keys(busTables) }

/** Runs `work` on the buses of an event in one transaction, as one step of its history. Refuses as `lockForDay`. */
export const inBuses = <T>(
  actor: UserActor,
  eventId: string,
  now: Date,
  work: (writing: Writing, stored: EventBuses) => Promise<Outcome<T>>,
) =>
  inEventAs(actor, eventId, mayPlanLogistics, async (tx, event) => {
    await keepStep(tx, actor, BUS_STEPS, eventId)
    return work({ tx, actor, event, now }, await busesOf(event, tx))
  })

/** Runs `work`. Once a version is published, those whose rides it has changed are told. */
export async function withRidersTold(
  writing: Writing,
  work: () => Promise<Outcome<unknown>>,
): Promise<Outcome<ToCall>> {
  const { tx, event } = writing
  const isPublished = (await tx.planVersion.count({ where: { eventId: event.id, status: "PUBLISHED" } })) > 0
  const before = isPublished ? await publishedBuses(event, tx) : null
  const done = await work()
  if (!done.ok) return done
  return accept(before ? await tellRiders(writing, before, await publishedBuses(event, tx)) : { toCall: [] })
}

/** `inBuses` for work that can change somebody's rides. */
export const changingRides = (
  actor: UserActor,
  eventId: string,
  now: Date,
  work: (writing: Writing, stored: EventBuses) => Promise<Outcome<unknown>>,
) => inBuses<ToCall>(actor, eventId, now, (writing, stored) => withRidersTold(writing, () => work(writing, stored)))

/** Takes the seats in the places of `drop` away and writes those of `put`, with one audit row. It tells nobody. */
export async function writeSeats(
  { tx, actor, event }: Omit<Writing, "now">,
  put: readonly BusSeat[],
  drop: readonly Omit<BusSeat, "busId">[] = [],
): Promise<void> {
  const touched = [...put, ...drop]
  if (touched.length === 0) return
  for (const [meetingId, seats] of groupedBy(touched, (seat) => seat.meetingId)) {
    const participationId = { in: seats.map((seat) => seat.participationId) }
    if (meetingId) await tx.rideChoice.deleteMany({ where: { meetingId, participationId } })
    else await tx.busRider.deleteMany({ where: { participationId } })
  }
  await tx.busRider.createMany({
    data: put
      .filter(({ meetingId }) => meetingId === null)
      .map(({ participationId, busId }) => ({ participationId, busId })),
  })
  await tx.rideChoice.createMany({
    data: put.flatMap(({ meetingId, ...seat }) => (meetingId ? { ...seat, meetingId } : [])),
  })
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: "bus.riders",
    subject: { kind: "bus", id: event.id, title: event.shortTitle },
    after: { people: new Set(touched.map(({ participationId }) => participationId)).size },
  })
}
