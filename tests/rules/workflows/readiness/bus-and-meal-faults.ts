import { shuttlesOf } from "@/lib/logistics/buses/rules/shuttles"
import { countSittings } from "@/lib/logistics/meals/rules/count"
import { arrival, bus, contextOf, EVENT, run } from "@/tests/rules/logistics/buses/ground"
import { mealContext, NOON, sitting } from "@/tests/rules/logistics/meals/ground"
import { meeting, NINE } from "./clean-event"

/** Six deputies on one bus to the opening, with one pick-up and a lunch, on the eve. */
export function cleanBusesAndMeals() {
  const context = contextOf([6])
  return {
    context: { ...context, meetings: [...context.meetings] },
    buses: [bus("b0", 6, { leaderId: "g0-0" })],
    runs: [run("b0")],
    seats: context.participants.map(({ id }) => ({ participationId: id, meetingId: null, busId: "b0" })),
    arrivals: [arrival("g0-1", NINE - 900, { pickUpKey: "sent" })],
    unheld: [],
    lodging: {
      hotels: [{ id: "h", name: "云溪宾馆" }],
      rooms: [{ id: "r", hotelId: "h" }],
      stays: [{ participationId: "g0-0", roomId: "r", arrivesOn: "2027-01-12", leavesOn: "2027-01-13" }],
    },
    sittings: [sitting("lunch")],
  }
}
type Clean = ReturnType<typeof cleanBusesAndMeals>

export function busAndMealFacts({ context, sittings, arrivals, unheld, lodging, ...plan }: Clean) {
  return {
    event: EVENT,
    now: NINE - 1000,
    plan: context,
    presence: context.presence,
    stages: [],
    lodging,
    buses: { ...plan, arrivals, unheld, receipts: () => [], shuttles: shuttlesOf(plan, context) },
    meals: { sittings: countSittings(sittings, mealContext(context, {}, plan)) },
  }
}

export const BUS_AND_MEAL_FAULTS: Record<string, (clean: Clean, n: number) => unknown> = {
  without_bus: ({ seats }, n) => seats.splice(1 + (n % 5), 1),
  bus_overfull: ({ buses }, n) => Object.assign(buses[0], { seats: 1 + (n % 5) }),
  bus_without_leader: ({ buses }) => Object.assign(buses[0], { leaderId: null }),
  bus_arrives_late: ({ runs }, n) => Object.assign(runs[0], { minutes: 31 + n }),
  bus_twice: ({ context, runs }, n) => {
    context.meetings.push(meeting("next", "座谈", "OTHER", NINE + 101 + n))
    runs.push(run("b0", "next"))
  },
  no_bus_back: ({ context }, n) => context.meetings.push(meeting("next", "主席团会议", "PRESIDIUM", NINE + 80 + n)),
  bus_not_held: ({ unheld, runs }) => unheld.push(runs[0].id),
  bus_from_empty_hotel: ({ lodging }, n) =>
    Object.assign(
      lodging.stays[0],
      n % 2 ? { arrivesOn: "2027-01-14", leavesOn: "2027-01-15" } : { arrivesOn: "2027-01-11", leavesOn: "2027-01-12" },
    ),
  day_without_meals: ({ context }, n) =>
    context.meetings.push(meeting("closing", "闭幕会", "PLENARY", NINE + 1440 + n)),
  meal_beyond_event: ({ sittings }, n) => sittings.push(sitting("after", { from: NOON + 2880 + n, to: NOON + 2950 })),
  arrival_at_night: ({ arrivals }, n) => Object.assign(arrivals[0], { at: NINE - 540 + n * 29 }),
  arrival_not_fetched: ({ arrivals }) => Object.assign(arrivals[0], { pickUpKey: "" }),
  meal_not_ordered: ({ sittings }, n) => sittings.push(sitting("supper", { from: NINE - 820 - n, to: NINE - 760 })),
  meal_order_changed: (clean, n) => {
    const [{ diners }] = busAndMealFacts(clean).meals.sittings
    Object.assign(clean.sittings[0], { ordered: diners }, n % 2 ? { amended: true } : { extra: 1 + n })
  },
  meal_without_tables: ({ context, sittings }) => {
    context.meetings.push(meeting("banquet", "工作餐", "MEAL", NOON))
    Object.assign(sittings[0], { style: "tables", meetingId: "banquet" })
  },
  meal_counted_twice: ({ sittings }, n) => sittings.push(sitting("other", { from: NOON + n, place: "职工食堂" })),
}
