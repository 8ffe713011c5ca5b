import { isPlenary } from "@/lib/core/meetings/schema/kinds"
import { dayAfter } from "@/lib/kernel/when/days"
import { busesFor } from "@/lib/logistics/buses/queries/page-data"
import { proposeRiders } from "@/lib/logistics/buses/rules/propose"
import { saveBusInput, saveRunsInput } from "@/lib/logistics/buses/schema/inputs"
import { sendPickUps, takeReceipts } from "@/lib/logistics/buses/store/arrivals"
import { saveBus, saveRuns } from "@/lib/logistics/buses/store/buses"
import { adoptRiders } from "@/lib/logistics/buses/store/riders"
import { planMealsInput } from "@/lib/logistics/meals/schema/inputs"
import { planMeals } from "@/lib/logistics/meals/store/sittings"
import { db } from "@/lib/platform/db"
import { repliesInput, unitReply } from "@/lib/session/unit-receipts/schema"
import { takeReplies } from "@/lib/session/unit-receipts/store/replies"
import { must } from "../must"
import { type DemoOffice, listedIn } from "../office"

const HOTEL = "云溪宾馆"
const DRIVERS = ["陈国平", "刘永强", "赵德明", "孙建军", "周志刚", "吴海波", "郑立新", "王树林"]
/** On the first day. The last is a slip for the afternoon, and stays for the clerk to ask about. */
const ARRIVALS = ["08:20 G1234", "08:20 G1234", "08:40 D302", "09:55 G88", "11:10 D3105", "02:00 K56"]
const MEALS = [
  { name: "早餐", from: "07:00", to: "07:45", price: "20", audience: "lodged" },
  { name: "午餐", from: "12:00", to: "13:00", price: "50", audience: "everybody" },
  { name: "晚餐", from: "18:00", to: "19:00", price: "50", audience: "everybody" },
]

export async function buses({ organiser, now, session: { eventId } }: DemoOffice): Promise<void> {
  const leaders = (await listedIn(eventId, "STAFF")).slice(-DRIVERS.length)
  for (const [at, driverName] of DRIVERS.entries()) {
    const bus = {
      eventId,
      driverName,
      name: `${at + 1}号车`,
      seats: 49,
      stop: `${HOTEL}门前`,
      leaderId: leaders[at]?.id,
    }
    const more = { plate: `云K6010${at + 1}`, driverPhone: `1000001060${at + 1}` }
    must(bus.name, await saveBus(organiser, saveBusInput.parse({ ...bus, ...more }), now))
  }
  const pageDataNow = async () => must("buses", (await busesFor(organiser, eventId, now)) ?? undefined)
  const { buses: added, context } = await pageDataNow()
  const meetingIds = context.meetings.filter(isPlenary).map(({ id }) => id)
  const runs = { eventId, meetingIds, busIds: added.map(({ id }) => id), before: 40, after: 10, minutes: 15 }
  must("bus runs", await saveRuns(organiser, saveRunsInput.parse(runs), now))
  const pageData = await pageDataNow()
  const wish = { anew: false, lodgedOnly: false }
  const { seen } = proposeRiders(pageData, pageData.context, wish, pageData.now)
  must("riders", await adoptRiders(organiser, { ...wish, eventId, seen }, now))
}

async function pickUps({ organiser, clerk, now, session: { eventId, firstDay } }: DemoOffice): Promise<void> {
  const travellers = (await listedIn(eventId, "DEPUTY")).slice(60, 60 + ARRIVALS.length).map(({ id }) => id)
  const replies = await db().unitReply.findMany({
    where: { participationId: { in: travellers } },
    orderBy: { participationId: "asc" },
  })
  const lines = replies.map(({ participationId, content }, at) => ({
    ...unitReply.parse(content),
    participationId,
    arrival: `${firstDay} ${ARRIVALS[at]} 高铁站`,
  }))
  must("arrivals", await takeReplies(clerk, repliesInput.parse({ eventId, lines }), now))
  must("arrivals", await takeReceipts(organiser, { eventId, station: "" }, now))
  must("pick-ups", await sendPickUps(organiser, { eventId, destination: HOTEL }, now))
}

/** The coming session's delegations are on buses, five deputies are fetched from the station, and every day has three meals. */
export async function busesAndMeals(office: DemoOffice): Promise<void> {
  const { eventId, firstDay } = office.session
  await buses(office)
  await pickUps(office)
  const meals = MEALS.map((meal) => ({ ...meal, wanted: true }))
  const plan = { eventId, firstDay, meals, lastDay: dayAfter(firstDay, 3), place: `${HOTEL}餐厅`, waveSize: 150 }
  must("meals", await planMeals(office.organiser, planMealsInput.parse(plan), office.now))
}
