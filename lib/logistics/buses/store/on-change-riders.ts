import { z } from "zod"
import type { AnswerLine, Change, Responder } from "@/lib/core/contracts/change"
import { kindsOf } from "@/lib/core/contracts/change-kinds"
import { wordsOf } from "@/lib/core/contracts/words"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { toMinutes } from "@/lib/kernel/interval"
import { accept } from "@/lib/kernel/outcome"
import { textIn, type Worded } from "@/lib/kernel/worded"
import { byPerson, differencesOf } from "@/lib/session/itineraries/rules/arrangements"
import { busesOf } from "../queries/buses"
import { leadersArrangements } from "../rules/leader-news"
import { type Offer, offersFor } from "../rules/offers"
import { type Apart, apartFromParty, wayOfParty } from "../rules/party"
import { pastSeats, seatsToCome } from "../rules/past-seats"
import { absentRiders, seatKey, shuttlesOf, stillToCome, withSeats } from "../rules/shuttles"
import { offerText } from "../rules/words"
import type { Shuttle } from "../schema"
import { OWN_WAY } from "../schema/inputs"
import { writeSeats } from "./write"

const say = wordsOf("buses")

const seats = z.array(
  z.object({ participationId: z.string(), meetingId: z.string().nullable(), busId: z.string().nullable() }),
)
/** As records of changes store it: only add to it, with defaults. */
const keptSeats = z.object({
  put: seats,
  replaced: seats,
  /** Who was left without a bus. */
  waiting: z.array(z.string()).default([]),
})

const nameOf = ({ after }: Change, id: string): string => listedAs(after.participants, id)?.name ?? ""

/** Those who lack a bus to a meeting through the change. */
const newlyWithoutBus = (before: readonly Shuttle[], after: readonly Shuttle[]): Set<string> =>
  new Set(
    after.flatMap(({ meeting, withoutBus }) => {
      const known = new Set(before.find((other) => other.meeting.id === meeting.id)?.withoutBus)
      return withoutBus.filter((id) => !known.has(id))
    }),
  )

const labelOf = ({ event: { zone } }: Change, offer: Offer): Worded =>
  say((t, locale) => offerText(offer, { t, zone, locale }))

/** `none`: what the choice of no offer means. */
const choiceOf = (
  change: Change,
  name: string,
  offers: readonly Offer[],
  none: Worded,
  offer?: Offer,
): AnswerLine["choice"] => ({
  label: say((t) => t("onChange.busOf", { name })),
  value: offer?.key ?? "",
  options: [
    ...offers.map((other) => ({ value: other.key, label: labelOf(change, other) })),
    { value: "", label: none },
  ],
})

const ridesWords = (change: Change, name: string, offer: Offer): Worded =>
  say((t, locale) => t("onChange.rides", { name, ride: textIn(labelOf(change, offer), locale) }))

/** The offer that the user chose, or else the bus of the new delegation. Without one the person keeps their bus. */
function partyLine(change: Change, { bus, offers, best }: Apart): { line: AnswerLine; offer?: Offer } {
  const { id, name } = change.subject
  const key = `party ${id}`
  const wanted = change.chosen(key)
  const offer = wanted === "" ? undefined : (offers.find((other) => other.key === wanted) ?? best)
  const choice = choiceOf(
    change,
    name,
    offers,
    say((t) => t("onChange.keeps", { bus })),
    offer,
  )
  if (offer) return { line: { key, choice, words: ridesWords(change, name, offer) }, offer }
  return { line: { key, choice, tone: "warning", words: say((t) => t("onChange.apart", { name, bus })) } }
}

/** A warning for somebody who makes their own way while their new delegation rides, or the other way round. `way`: that of the delegation. */
function otherWayLines({ subject }: Change, shuttles: readonly Shuttle[], way: "bus" | "own" | null): AnswerLine[] {
  const { id, name } = subject
  const warning = (words: Worded): AnswerLine[] => [{ key: "ownWay", tone: "warning", words }]
  if (way === "bus" && shuttles.some(({ ownWay }) => ownWay.includes(id)))
    return warning(say((t) => t("onChange.partyRides", { name })))
  const run = shuttles.flatMap(({ runs }) => runs).find(({ bus, riders }) => bus.leaderId !== id && riders.includes(id))
  return way === "own" && run ? warning(say((t) => t("onChange.partyWalks", { name, bus: run.bus.name }))) : []
}

/** The offer that the user chose, or else the best bus, or with `isOwnWay` none. Where all are full the line stays open. */
function offerLine(
  change: Change,
  id: string,
  offers: readonly Offer[],
  isOwnWay: boolean,
): { line: AnswerLine; offer?: Offer } {
  const key = `rider ${id}`
  const name = nameOf(change, id)
  const wanted = change.chosen(key)
  const best = offers.find((offer) => (offer.key === OWN_WAY) === isOwnWay)
  const offer = wanted === "" ? undefined : (offers.find((other) => other.key === wanted) ?? best)
  const choice = choiceOf(
    change,
    name,
    offers,
    say((t) => t("onChange.later")),
    offer,
  )
  if (!offer)
    return {
      line: { key, choice, tone: "warning", words: say((t) => t(best ? "onChange.open" : "onChange.full", { name })) },
    }
  return { line: { key, choice, words: ridesWords(change, name, offer) }, offer }
}

/** A line for each of these absent people who gives up their seat or misses a ride. */
function absentLines(
  change: Change,
  ids: readonly string[],
  released: ReadonlySet<string>,
  shuttles: readonly Shuttle[],
): AnswerLine[] {
  const missed = shuttles
    .filter(({ meeting }) => change.absence?.covers(meeting))
    .map(({ runs }) => new Set(runs.flatMap((run) => run.riders)))
  return ids.flatMap((id): AnswerLine[] => {
    const count = missed.filter((aboard) => aboard.has(id)).length
    if (!released.has(id) && count === 0) return []
    const values = { name: nameOf(change, id), count }
    const words = say((t) => t(released.has(id) ? "onChange.released" : "onChange.misses", values))
    return [{ key: id === change.subject.id ? "absent" : `absent ${id}`, words }]
  })
}

/** A newcomer or substitute gets a bus, somebody of another delegation gets its bus, and the seat of somebody who stays away is given up. */
export const riders: Responder = {
  title: () => say((t) => t("title")),
  page: "buses",
  comparesAll: true,
  async answer(change, tx) {
    const { event, absence } = change
    const now = toMinutes(change.now)
    if ((await tx.busRun.count({ where: { bus: { eventId: event.id } } })) === 0) return { lines: [] }
    const { buses, context } = await busesOf(event, tx, change.after)
    const before = stillToCome(shuttlesOf(buses, { ...context, ...change.before }), now)
    let after = stillToCome(buses.shuttles, now)
    const absentIds = absence?.together ?? (absence ? [absence.person.id] : [])
    const away = new Set(absentRiders(buses, after, context.presence))
    const released = new Set(absentIds.filter((id) => away.has(id)))
    const leaderIds = absentIds.filter((id) => buses.buses.some(({ leaderId }) => leaderId === id))
    const put = pastSeats(buses, after, [...new Set([...released, ...leaderIds])])
    const drop = seatsToCome(buses, after).filter(({ participationId }) => released.has(participationId))
    const lines = absentLines(change, absentIds, released, before)
    const take = (offer: Offer): void => {
      put.push(...offer.seats)
      after = stillToCome(shuttlesOf(withSeats(buses, put, drop), context), now)
    }
    const { id: subjectId } = change.subject
    const apart = kindsOf(change).has("regrouped") ? apartFromParty(subjectId, buses, context, now) : null
    const party = apart && partyLine(change, apart)
    if (party) lines.push(party.line)
    if (apart && party?.offer) {
      drop.push(...apart.seats)
      take(party.offer)
    }
    if (kindsOf(change).has("regrouped") && !apart)
      lines.push(...otherWayLines(change, after, wayOfParty(subjectId, after, context)))
    const waiting: string[] = []
    for (const id of newlyWithoutBus(before, after)) {
      const principal = listedAs(context.participants, id)?.standsForId ?? ""
      const mayRide =
        context.hotels.has(id) || buses.seats.some((seat) => seat.participationId === principal && seat.busId)
      const isOwnWay = !mayRide && wayOfParty(id, after, context) === "own"
      const { line, offer } = offerLine(
        change,
        id,
        offersFor(id, withSeats(buses, put, drop), after, context),
        isOwnWay,
      )
      lines.push(line)
      if (offer) take(offer)
      else waiting.push(id)
    }
    const overwritten = new Set(put.map(seatKey))
    const ofLeaders = differencesOf(
      byPerson(leadersArrangements(buses, before, change.before, event, now)),
      byPerson(leadersArrangements(withSeats(buses, put, drop), after, change.after, event, now)),
      true,
    )
    return {
      lines,
      affectedIds: [...put.map(({ participationId }) => participationId), ...ofLeaders.keys()],
      async apply(applying) {
        await writeSeats(applying, put, drop)
        return accept({
          put,
          replaced: [...new Set([...drop, ...buses.seats.filter((seat) => overwritten.has(seatKey(seat)))])],
          waiting,
        })
      },
    }
  },
  returnsWithPerson: true,
  async undo(undoing, kept) {
    if (kept === null) return accept({ lines: [] })
    const { put, replaced } = keptSeats.parse(kept)
    if (put.length + replaced.length === 0) return accept({ lines: [] })
    const { buses, context } = await busesOf(undoing.event, undoing.tx)
    const current = new Map(buses.seats.map((seat) => [seatKey(seat), seat.busId]))
    const unchanged = put.filter((seat) => current.get(seatKey(seat)) === seat.busId)
    for (const seat of unchanged) current.delete(seatKey(seat))
    const back = replaced.filter(
      (seat) =>
        !current.has(seatKey(seat)) &&
        listedAs(context.participants, seat.participationId) &&
        (seat.busId === null || buses.buses.some(({ id }) => id === seat.busId)) &&
        (seat.meetingId === null || context.meetings.some(({ id }) => id === seat.meetingId)),
    )
    await writeSeats(undoing, back, unchanged)
    const words = say((t) => t("onChange.seatsBack"))
    return accept({ lines: [{ key: "back", words }] })
  },
  async progress(kept, tx) {
    const id = { in: keptSeats.safeParse(kept).data?.waiting ?? [] }
    const people = await tx.participation.findMany({
      where: { id },
      select: { id: true, person: { select: { name: true } } },
    })
    const where = { participationId: id }
    const seated = [...(await tx.busRider.findMany({ where })), ...(await tx.rideChoice.findMany({ where }))]
    return people.map(({ id: own, person: { name } }) => ({
      key: `bus ${own}`,
      words: say((t) => t("onChange.toSeat", { name })),
      done: seated.some(({ participationId }) => participationId === own),
    }))
  },
}
