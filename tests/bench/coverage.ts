import { must } from "@/lib/cli/demo/must"
import { saveMaterialInput } from "@/lib/day/materials/schema/inputs"
import { saveMaterial } from "@/lib/day/materials/store/edit"
import { setMaterialState } from "@/lib/day/materials/store/holders"
import type { UserActor } from "@/lib/kernel/actor"
import { busesFor } from "@/lib/logistics/buses/queries/page-data"
import { proposeRiders } from "@/lib/logistics/buses/rules/propose"
import { saveBusInput, saveRunsInput } from "@/lib/logistics/buses/schema/inputs"
import { saveBus, saveRuns } from "@/lib/logistics/buses/store/buses"
import { adoptRiders } from "@/lib/logistics/buses/store/riders"
import { usualNights } from "@/lib/logistics/lodging/rules/needs"
import { proposeAllocation } from "@/lib/logistics/lodging/rules/propose"
import { writeRooms } from "@/lib/logistics/lodging/store/hotels"
import { writeNeeds } from "@/lib/logistics/lodging/store/needs"
import { inLodging, openLodging } from "@/lib/logistics/lodging/store/open"
import { writeStays } from "@/lib/logistics/lodging/store/write"
import { planMealsInput } from "@/lib/logistics/meals/schema/inputs"
import { planMeals } from "@/lib/logistics/meals/store/sittings"
import { coverageFor } from "@/lib/workflows/coverage/queries"
import { handbookInput } from "@/lib/workflows/handbook/schema"
import { printHandbook } from "@/lib/workflows/handbook/store/print"
import { forgetFindings } from "@/lib/workflows/readiness/queries/stream"
import { largeEvent, publishUnchecked } from "../support/large-event"
import { type BenchLine, ms } from "./line"
import { prepared } from "./prepared"
import { middleOf } from "./timed"

const NOW = new Date("2027-01-05T02:00:00Z")
const numbers = (count: number): number[] => Array.from({ length: count }, (_, at) => at)

async function lodge(actor: UserActor, eventId: string): Promise<void> {
  const rooms = numbers(1680).map((at) => {
    const floor = 1 + Math.floor((at % 420) / 30)
    const room = {
      floor: String(floor),
      number: String(floor * 100 + (at % 30)),
      beds: 2,
      stepFree: false,
      priceFen: 22_000,
    }
    return { ...room, hotel: `第${1 + Math.floor(at / 420)}宾馆` }
  })
  const lodged = await inLodging(actor, eventId, NOW, async (open) => {
    must("rooms", await writeRooms(open, rooms))
    const nights = { ...usualNights(open.event), single: null, stepFree: false }
    await writeNeeds(
      open,
      open.lodging.participants.map(({ id }) => ({ participationId: id, ...nights })),
    )
    const all = await openLodging(open)
    return writeStays(all, proposeAllocation(all.situation, "rest").changes)
  })
  must("beds", lodged)
}

async function seatOnBuses(actor: UserActor, eventId: string, meetingIds: readonly string[]): Promise<void> {
  for (const at of numbers(70))
    must(
      "bus",
      await saveBus(actor, saveBusInput.parse({ eventId, name: `${at + 1}号车`, seats: 49, stop: "宾馆门前" }), NOW),
    )
  const desk = async () => must("buses", (await busesFor(actor, eventId, NOW)) ?? undefined)
  const busIds = (await desk()).buses.map(({ id }) => id)
  must(
    "runs",
    await saveRuns(
      actor,
      saveRunsInput.parse({ eventId, meetingIds, busIds, before: 40, after: 10, minutes: 15 }),
      NOW,
    ),
  )
  const wish = { anew: false, lodgedOnly: false }
  const filled = await desk()
  const { seen } = proposeRiders(filled, filled.context, wish, filled.now)
  must("riders", await adoptRiders(actor, { ...wish, eventId, seen }, NOW))
}

async function feedAndSupply(actor: UserActor, eventId: string): Promise<void> {
  const meals = ["07", "12", "18"].map((hour) => ({
    name: `${hour}点餐`,
    from: `${hour}:00`,
    to: `${hour}:45`,
    price: "40",
    audience: "everybody",
    wanted: true,
  }))
  const days = { firstDay: "2027-01-12", lastDay: "2027-01-15" }
  must(
    "meals",
    await planMeals(actor, planMealsInput.parse({ eventId, ...days, meals, place: "餐厅", waveSize: 800 }), NOW),
  )
  for (const at of numbers(12)) {
    const fields = saveMaterialInput.parse({
      eventId,
      number: at + 1,
      title: `文件${at + 1}`,
      author: "秘书处",
      audience: ["DEPUTY"],
    })
    const made = must("paper", await saveMaterial(actor, fields))
    must("paper", await setMaterialState(actor, { eventId, ...made, version: 1, state: "handedOut" }, NOW))
  }
}

/** A published session of 3,000 people, all with seats, beds, buses, twelve meals and twelve papers. */
export async function bench(): Promise<BenchLine[]> {
  const { made } = await prepared(async (actor) => {
    const { eventId, plenaries } = await largeEvent(actor, { seated: 3 })
    await lodge(actor, eventId)
    await seatOnBuses(actor, eventId, plenaries)
    await feedAndSupply(actor, eventId)
    await publishUnchecked(actor, eventId, NOW)
    const when = { now: NOW, locale: "zh-CN" } as const
    const table = () => coverageFor(actor, eventId, { day: "", group: "", person: "" }, when)
    const cold = await middleOf(3, table, () => forgetFindings(eventId))
    const warm = await middleOf(5, table)
    const before = process.memoryUsage().rss
    const print = async () =>
      must("handbook", await printHandbook(actor, handbookInput.parse({ eventId, form: "booklet" }), when))
    const printing = await middleOf(1, print)
    const memory = (process.memoryUsage().rss - before) / 2 ** 20
    return [
      ms("Coverage of 3,000 people, queries", warm, 250),
      ms("Coverage of 3,000 people, queries after an edit", cold, 250, "with the whole event read again"),
      ms("Handbook of 3,000 people", printing, 3000),
      { name: "Handbook of 3,000 people: memory that it adds", value: memory, unit: "MB", limit: 400 },
    ]
  })
  return made
}
