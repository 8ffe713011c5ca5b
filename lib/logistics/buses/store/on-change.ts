import { writeAudit } from "@/lib/core/audit/store"
import type { AnswerLine, Change, OnChange, Responder } from "@/lib/core/contracts/change"
import { passingRoles, preferring, staffAmong } from "@/lib/core/contracts/roles"
import { wordsOf } from "@/lib/core/contracts/words"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { clauses, listed } from "@/lib/kernel/listed"
import { accept } from "@/lib/kernel/outcome"
import { dayAndTime } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { busesOf } from "../queries/buses"
import { stopsAt } from "../rules/propose"
import { ridesOf, stillToCome } from "../rules/shuttles"
import { departuresOf } from "../rules/words"
import { holdBuses } from "./holds"
import { riders } from "./on-change-riders"
import { withdrawArrivals } from "./pick-ups"

const say = wordsOf("buses")
const title = () => say((t) => t("title"))

/** A leader who misses a run to come is replaced: by staff who ride that bus, other staff, or one of its riders. */
const leaders = passingRoles({
  title,
  page: "buses",
  toldBy: () => "buses",
  holders: async ({ event }, tx) =>
    (await tx.bus.findMany({ where: { eventId: event.id } })).map(({ leaderId }) => leaderId),
  async held({ person, substitute, covers, others }, { event, before, now }, tx) {
    if ((await tx.bus.count({ where: { leaderId: person.id } })) === 0) return []
    const { buses } = await busesOf(event, tx, before)
    const leading = new Set(buses.buses.map(({ leaderId }) => leaderId))
    return buses.buses
      .filter(({ leaderId }) => leaderId === person.id)
      .flatMap((bus) => {
        const own = ridesOf(stillToCome(buses.shuttles, toMinutes(now))).filter(({ run }) => run.busId === bus.id)
        const missed = own.find(({ meeting }) => covers(meeting))
        if (!missed && !covers(null)) return []
        const free = others(missed?.meeting ?? null).filter(({ id }) => !leading.has(id))
        const aboard = missed?.run.riders ?? []
        const staff = preferring(staffAmong(free, person), aboard)
        return {
          key: bus.id,
          name: say((t) => t("onChange.leader", { bus: bus.name })),
          further: free,
          successors: [
            ...new Set([...staff, ...free.filter((other) => other === substitute || aboard.includes(other.id))]),
          ],
        }
      })
  },
  async pass({ tx, actor, event }, { key, from, to }) {
    const bus = await tx.bus.findFirst({ where: { id: key, eventId: event.id, leaderId: from?.id ?? null } })
    if (!bus || (to && (await tx.bus.count({ where: { leaderId: to.id } })) > 0)) return accept(false)
    const leaderId = to?.id ?? null
    await tx.bus.update({ where: { id: key }, data: { leaderId, revision: { increment: 1 } } })
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: "bus.update",
      subject: { kind: "bus", id: key, title: bus.name },
      before: { ownerId: bus.leaderId },
      after: { ownerId: leaderId },
    })
    return accept(true)
  },
})

const runsTo = ({ moved }: Change, tx: Tx): Promise<number> =>
  tx.busRun.count({ where: { meetingId: { in: moved.map(({ id }) => id) } } })

/** Runs are counted from their meeting, so they move with it. The ledger follows now, and publishing tells their riders and drivers. */
const runs: Responder = {
  title,
  page: "buses",
  async answer(change, tx) {
    const { event, moved } = change
    const { zone } = event
    if ((await runsTo(change, tx)) === 0) return { lines: [] }
    const after = (await busesOf(event, tx, change.after)).buses.shuttles
    const touched = after.filter(({ meeting }) => moved.some(({ id }) => id === meeting.id))
    const lines = touched.map((shuttle): AnswerLine => {
      const words = say((t, locale) => {
        const departures = departuresOf(shuttle, { zone, locale }).map(({ buses, out, back }) =>
          t("onChange.departure", { buses, out, back }),
        )
        return t("onChange.moved", {
          meeting: shuttle.meeting.title,
          venue: shuttle.venue,
          times: clauses(departures, locale),
        })
      })
      return { key: shuttle.meeting.id, words }
    })
    const busIds = [...new Set(touched.flatMap((shuttle) => shuttle.runs.map(({ busId }) => busId)))]
    const needless = touched
      .filter(({ venue, runs: own }) => venue !== "" && own.some((run) => stopsAt(run, venue)))
      .map(
        ({ meeting: { id, title: meeting }, venue }): AnswerLine => ({
          key: `needless ${id}`,
          tone: "warning",
          words: say((t) => t("onChange.needless", { meeting, venue })),
        }),
      )
    const buses = touched.flatMap((shuttle) => shuttle.runs.map(({ bus }) => bus))
    const unnamed = [...new Set(buses.filter(({ driverName }) => driverName === "").map(({ name }) => name))]
    const drivers: AnswerLine = {
      key: "drivers",
      tone: "warning",
      words: say((t, locale) => t("onChange.callDrivers", { buses: listed(unnamed, locale) })),
    }
    return {
      lines: [...lines, ...needless, ...(unnamed.length > 0 ? [drivers] : [])],
      async apply(applying) {
        const holds = await holdBuses(applying, busIds)
        return holds.ok ? accept(null) : holds
      },
    }
  },
  undo: async () => accept({ lines: [{ key: "back", words: say((t) => t("onChange.movedBack")) }] }),
}

/** Somebody who stays away is taken out of their pick-up. */
const pickUps: Responder = {
  title,
  page: "buses/arrivals",
  async holders({ event }, tx) {
    const where = { participation: { eventId: event.id }, pickUpKey: { not: "" } }
    return (await tx.arrival.findMany({ where })).map(({ participationId }) => participationId)
  },
  async answer({ absence, event, now }, tx) {
    const id = absence?.covers(null) ? absence.person.id : null
    const arrival = id ? await tx.arrival.findFirst({ where: { participationId: id, pickUpKey: { not: "" } } }) : null
    const at = arrival && fromMinutes(toMinutes(arrival.dueAt) + arrival.lateMinutes)
    if (!absence || !at || at <= now) return { lines: [] }
    const words = say((t, locale) =>
      t("onChange.notFetched", { name: absence.person.name, time: dayAndTime(at, event.zone, locale) }),
    )
    return { lines: [{ key: "pickUp", words }], apply: (applying) => withdrawArrivals(applying, [absence.person.id]) }
  },
  undo: async () => accept({ lines: [{ key: "pickUp", tone: "warning", words: say((t) => t("onChange.sendAgain")) }] }),
}

export const onChange = { leaders, riders, runs, pickUps } satisfies OnChange
