import type { CoverageColumn, CoverageInput, Covered, Filling } from "@/lib/core/contracts/coverage"
import { wordsOf } from "@/lib/core/contracts/words"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { overlaps, toMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { accept, refuse } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import type { BusPart } from "../facts"
import { busesOf } from "../queries/buses"
import { offersFor } from "../rules/offers"
import { pastSeats, seatsToCome } from "../rules/past-seats"
import { staysAway } from "../rules/pick-ups"
import { absentRiders, lackingBus, stillToCome } from "../rules/shuttles"
import { offerText } from "../rules/words"
import type { BusContext } from "../schema"
import { OWN_WAY } from "../schema/inputs"
import { withdrawArrivals } from "./pick-ups"
import { writeSeats } from "./write"

const say = wordsOf("buses")

function read({ event, locale, now, day }: CoverageInput, facts: BusPart & Omit<BusContext, "hotels">): Covered {
  const t = wordsFor(locale, "buses")
  const { buses, presence } = facts
  const { zone } = event
  const context = { ...facts, event, hotels: buses.hotels }
  const coming = stillToCome(buses.shuttles, toMinutes(now))
  const shown = buses.shuttles.filter(({ meeting }) => !day || overlaps(meeting, day))
  const holes = new Set(shown.filter((shuttle) => coming.includes(shuttle)).flatMap(({ withoutBus }) => withoutBus))
  const isOver = !shown.some((shuttle) => coming.includes(shuttle))
  const unserved = new Set(isOver ? lackingBus(shown) : [])
  const riding = new Set(shown.flatMap(({ runs }) => runs.flatMap(({ riders }) => riders)))
  const crowded = new Set(
    shown
      .filter((shuttle) => coming.includes(shuttle))
      .flatMap(({ runs }) => runs.flatMap(({ bus, riders }) => (riders.length > bus.seats ? riders : []))),
  )
  const seated = absentRiders(buses, coming, presence)
  const fetched = buses.arrivals
    .filter(
      ({ pickUpKey, at, participationId }) =>
        pickUpKey !== "" && at > toMinutes(now) && staysAway(context, { participationId, at }),
    )
    .map(({ participationId }) => participationId)
  const left = [
    ...(seated.length > 0 ? [t("cover.seatsLeft", { count: seated.length })] : []),
    ...(fetched.length > 0 ? [t("cover.pickUpsLeft", { count: fetched.length })] : []),
  ]
  return {
    coverOf: (id) =>
      holes.has(id) ? "hole" : crowded.has(id) || unserved.has(id) ? "waiting" : riding.has(id) ? "has" : "none",
    textOf(id) {
      if (holes.has(id) || unserved.has(id)) return t("withoutBus")
      if (crowded.has(id)) return t("cover.overfull")
      const names = shown.flatMap(({ runs }) =>
        runs.filter(({ riders }) => riders.includes(id)).map(({ bus }) => bus.name),
      )
      return listed([...new Set(names)], locale)
    },
    fillings(id) {
      const offers = offersFor(id, buses, coming, context)
      // Where every bus is full, one press must not send somebody on foot.
      return (offers[0]?.key === OWN_WAY ? [] : offers).map((offer): Filling => {
        const words = say((own, language) => offerText(offer, { t: own, zone, locale: language }))
        if (!offer.first) return { key: offer.key, words }
        const leader = listedAs(facts.participants, offer.first.run.bus.leaderId)?.name ?? ""
        const values = { free: offer.first.free, leader, led: String(leader !== "") }
        return { key: offer.key, words, because: say((own) => own("cover.because", values)) }
      })
    },
    ...(left.length > 0 && { leftBehind: { ids: [...new Set([...seated, ...fetched])], text: listed(left, locale) } }),
  }
}

export const coverage: readonly CoverageColumn[] = [
  {
    key: "buses",
    order: 50,
    area: "logistics",
    page: "buses",
    label: (locale) => wordsFor(locale, "buses")("title"),
    read,
    async fill(writing, id, key) {
      const { buses, context } = await busesOf(writing.event, writing.tx)
      const coming = stillToCome(buses.shuttles, toMinutes(writing.now))
      const offer = offersFor(id, buses, coming, context).find((other) => other.key === key)
      return offer ? accept(await writeSeats(writing, offer.seats)) : refuse({ code: "changed_meanwhile" })
    },
    async release(writing, ids) {
      const { buses, context } = await busesOf(writing.event, writing.tx)
      const coming = stillToCome(buses.shuttles, toMinutes(writing.now))
      const absent = absentRiders(buses, coming, context.presence).filter((id) => ids.includes(id))
      await writeSeats(
        writing,
        pastSeats(buses, coming, absent),
        seatsToCome(buses, coming).filter(({ participationId }) => absent.includes(participationId)),
      )
      return withdrawArrivals(
        writing,
        ids.filter((id) =>
          buses.arrivals.some((arrival) => arrival.participationId === id && staysAway(context, arrival)),
        ),
      )
    },
  },
]
