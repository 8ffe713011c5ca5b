import type { PlannedCosts } from "@/lib/logistics/costs/schema"
import { SHIPPED_STANDARD } from "@/lib/logistics/visits/rules/meals"
import type { Visit, VisitPerson } from "@/lib/logistics/visits/schema"
import { cleanEvent, NINE, type Open } from "./clean-event"

const people = (prefix: string, length: number): VisitPerson[] =>
  Array.from({ length }, (_, at) => ({
    id: `${prefix}${at}`,
    personId: `person-${prefix}${at}`,
    name: `${prefix}${"甲乙丙丁戊"[at]}`,
    sex: null,
    unit: "",
    post: "",
  }))
const stop = (title: string, from: number) => ({
  id: title,
  title,
  place: "机关",
  note: "",
  from,
  to: from + 60,
  attendees: people("陪同", 3),
  meal: null,
  revision: 0,
})
const meal = (title: string, from: number) => ({
  ...stop(title, from),
  meal: { working: true, priceFen: 9000, extra: 1, served: null as number | null },
})
const item = (title: string, fen = 0) => ({ part: "other" as const, kind: "item" as const, title, quantity: 0, fen })

/** An approved visit of four guests, and a budget that uses its quota to the last fen. */
export function cleanMoney() {
  const { event } = cleanEvent()
  const lunch = meal("午餐", NINE + 180)
  const visit: Open<Visit> = {
    kind: "reception",
    unit: "临江市人大常委会",
    purpose: "考察",
    contact: "",
    handlerName: "苏波",
    revision: 0,
    state: "approved",
    letter: { kind: "letter", number: "第12号", datedOn: "2027-01-04", guests: 4, fileName: "" },
    approval: {
      state: "approved",
      approverName: "",
      askedByName: "",
      opinion: "",
      decidedAt: null,
      visitors: 5,
      officeFen: 72_000,
    },
    visitors: people("来宾", 4),
    hosts: people("陪同", 4),
    stops: [stop("考察高铁站建设", NINE), lunch],
    stays: [],
    lines: [item("酒店会议室", 72_000)],
    owedFen: 0,
    standard: SHIPPED_STANDARD,
    busy: [{ personId: "person-陪同0", from: NINE + 60, to: NINE + 120, title: "主任会议" }],
    gone: [],
    trips: [],
    rides: [],
  }
  const quota = {
    meetingClass: 3,
    validFrom: "",
    lodgingFen: 300,
    mealsFen: 100,
    otherFen: 100,
    mostPeople: 10,
    mostDays: 2,
  }
  const budget = { people: 10, personDays: 20, quota, lines: [item("场租", 10_000)] }
  const costs: Open<PlannedCosts> = { quota, budget, personFen: 0, days: 2, unpriced: [], isSettled: false }
  return { event: { ...event, startsOn: "2027-01-13", endsOn: "2027-01-13" }, now: NINE, visit, costs, lunch }
}

type Fault = (clean: ReturnType<typeof cleanMoney>, n: number) => unknown
const FORBIDDEN = ["白酒", "香烟", "纪念品", "土特产", "酒水", "景区游览"]

export const MONEY_FAULTS: Record<string, Fault> = {
  budget_over_quota: ({ costs }, n) => (n % 2 ? costs.budget.personDays-- : costs.budget.lines.push(item("印刷", 1))),
  meeting_larger_than_class: ({ costs }) => costs.budget.people++,
  meeting_longer_than_class: ({ costs }) => costs.days++,
  cost_item_forbidden: ({ costs }, n) => costs.budget.lines.push(item(FORBIDDEN[n % 6] ?? "")),
  cost_price_missing: ({ costs }) => costs.unpriced.push("云溪宾馆"),
  visit_without_letter: ({ visit }) => Object.assign(visit, { letter: null }),
  visit_letter_awaited: ({ visit }) => Object.assign(visit.letter ?? {}, { kind: "call" }),
  visit_beyond_letter: ({ visit }) => Object.assign(visit, { visitors: people("来宾", 5) }),
  second_working_meal: ({ visit }) => visit.stops.push(meal("晚餐", NINE + 540)),
  too_many_hosts_at_table({ visit, lunch }, n) {
    if (n % 3 === 0) lunch.attendees = people("陪同", 4)
    else if (n % 3 === 1) lunch.meal.served = 9
    else visit.standard = { ...SHIPPED_STANDARD, fewerHosts: true }
  },
  working_meal_over_standard: ({ lunch }, n) =>
    n % 2 ? Object.assign(lunch, { from: NINE - 90, to: NINE - 30 }) : lunch.meal.priceFen++,
  visit_item_forbidden: ({ visit }, n) => visit.lines.push(item(FORBIDDEN[n % 6] ?? "")),
  welcoming_party: ({ visit }, n) =>
    visit.stops.push({ ...stop("迎接来宾", NINE - 60), place: n % 2 ? "高铁站" : "县界" }),
  guests_owe: ({ visit }) => Object.assign(visit, { owedFen: 24_000 }),
  visit_host_busy: ({ visit }, n) =>
    n % 2
      ? visit.stops.push({ ...stop("会见", NINE - 30), attendees: people("陪同", 1) })
      : visit.busy.push({ personId: "person-陪同1", from: NINE + 59, to: NINE + 90, title: "常委会会议" }),
  visit_person_gone: ({ visit }) => visit.gone.push("person-陪同1"),
  visit_outside_days: ({ visit }, n) =>
    n % 2 ? visit.rides.push({ at: NINE - 1440, route: "机关 → 东山镇" }) : visit.stops.push(stop("座谈", NINE + 1440)),
  visit_not_approved: ({ visit }) => Object.assign(visit, { state: "preparing", approval: null }),
  visit_outgrew_approval: ({ visit }, n) =>
    Object.assign(visit.approval ?? {}, n % 2 ? { visitors: 3 } : { officeFen: 71_999 }),
}
