import { mayEditArea } from "@/lib/core/events/policy"
import { ASSEMBLIES, type Assembly } from "@/lib/core/events/rules/assembly"
import type { Area, Membership } from "@/lib/core/events/schema"
import type { AreasOff, OptionalArea } from "@/lib/core/office/schema/areas"
import { mayKeepDoor } from "@/lib/day/attendance/policy"
import { isOfficer, type Officer, type UserActor } from "@/lib/kernel/actor"
import { mayBook } from "@/lib/schedule/bookings/policy"

/**
 * The entries of the two menus, in order: at most twelve each. The pages of one entry are its tabs, and an entry without a page
 * for the reader is left out. Names are in messages/<locale>/shell.json (`entries`).
 */
export const EVENT_MENU = [
  "overview",
  "schedule",
  "people",
  "seating",
  "announce",
  "tasks",
  "logistics",
  "onSite",
  "after",
  "print",
  "readiness",
] as const
/** The menu of an ordinary event. The last three entries have pages only when their areas are switched on. */
export const SHORT_MENU = [
  "overview",
  "schedule",
  "people",
  "seating",
  "notices",
  "tasks",
  "checkIn",
  "print",
  "logistics",
  "onSite",
  "after",
] as const
export const OFFICE_MENU = [
  "today",
  "meetings",
  "rooms",
  "directory",
  "cars",
  "visits",
  "duty",
  "veterans",
  "followUp",
  "suggestions",
  "year",
] as const
/** "settings" stands at the foot of either menu, and "change" is the button under an event's. */
export type MenuEntry = (typeof EVENT_MENU | typeof SHORT_MENU | typeof OFFICE_MENU)[number] | "settings" | "change"

type Page = {
  entry: MenuEntry
  /** Relative to the event. */
  path: string
  /** Clerks see the page only with this area. Undefined: all clerks. */
  area?: Area
  /** Not for door staff. */
  office?: true
  /** Only for those who run events. */
  runs?: true
  /** Only a congress has it. */
  congress?: true
  /** Only an event with a guest list has it, for those who check people in. */
  atDesk?: true
}

/**
 * The pages of an event, used by navigation and search. To add a page, add one line here and its name in
 * messages/<locale>/shell.json (`nav`). Each page checks its own permissions.
 */
export const EVENT_PAGES = {
  overview: { entry: "overview", path: "" },
  meetingList: { entry: "overview", path: "/meetings" },
  schedule: { entry: "schedule", path: "/schedule" },
  people: { entry: "people", path: "/people", area: "people" },
  seating: { entry: "seating", path: "/seating", area: "seating" },
  publish: { entry: "announce", path: "/publish", office: true },
  notices: { entry: "announce", path: "/notices", office: true, area: "notices" },
  tasks: { entry: "tasks", path: "/tasks", office: true },
  shifts: { entry: "tasks", path: "/shifts", office: true },
  coverage: { entry: "logistics", path: "/coverage", office: true },
  buses: { entry: "logistics", path: "/buses", office: true },
  lodging: { entry: "logistics", path: "/lodging", office: true },
  meals: { entry: "logistics", path: "/meals", office: true },
  materials: { entry: "logistics", path: "/materials", office: true },
  costs: { entry: "logistics", path: "/costs", office: true, area: "logistics" },
  command: { entry: "onSite", path: "/command", office: true },
  desk: { entry: "checkIn", path: "/desk", atDesk: true },
  attendance: { entry: "onSite", path: "/attendance" },
  runSheets: { entry: "onSite", path: "/run-sheets" },
  bulletins: { entry: "onSite", path: "/bulletins", office: true, congress: true },
  duty: { entry: "onSite", path: "/duty", office: true },
  incidents: { entry: "onSite", path: "/incidents" },
  absences: { entry: "after", path: "/absences", runs: true },
  lessons: { entry: "after", path: "/lessons", runs: true },
  archive: { entry: "after", path: "/archive", runs: true },
  print: { entry: "print", path: "/print", office: true },
  handbook: { entry: "print", path: "/handbook", office: true },
  readiness: { entry: "readiness", path: "/readiness", office: true },
  change: { entry: "change", path: "/change", runs: true },
  settings: { entry: "settings", path: "/settings", runs: true },
} as const satisfies Record<string, Page>
export type EventPage = keyof typeof EVENT_PAGES

/** Where the short menu differs. Null leaves a page out; the overview links to those that an ordinary event can use. */
const IN_SHORT_MENU: Readonly<Partial<Record<EventPage, MenuEntry | null>>> = {
  publish: "notices",
  notices: "notices",
  change: "notices",
  attendance: "checkIn",
  meetingList: null,
  coverage: null,
  materials: null,
  command: null,
  runSheets: null,
  absences: null,
  readiness: null,
}

export function entryOfPage(page: EventPage, assembly: Assembly = "congress"): MenuEntry | null {
  const entry = ASSEMBLIES[assembly].hasShortMenu ? IN_SHORT_MENU[page] : undefined
  return entry === undefined ? EVENT_PAGES[page].entry : entry
}

type OfficeEntry = {
  entry: MenuEntry
  path: string
  /** Not for door staff. */
  office?: true
  /** Only for those who may book a room. */
  mayPlan?: true
  administrators?: true
  /** Who has the page where the administration is divided among three. */
  officer?: Officer | "all"
}

const ADMINISTERED = { entry: "settings", administrators: true } as const

/** Pages of the office that do not belong to an event. */
export const OFFICE_PAGES = {
  today: { entry: "today", path: "/today" },
  myTasks: { entry: "today", path: "/my-tasks", office: true },
  meetings: { entry: "meetings", path: "/meetings" },
  events: { entry: "meetings", path: "/events" },
  neighbours: { entry: "meetings", path: "/neighbours", mayPlan: true },
  rooms: { entry: "rooms", path: "/rooms", officer: "SYSTEM_ADMINISTRATOR" },
  venues: { entry: "rooms", path: "/venues" },
  directory: { entry: "directory", path: "/directory", office: true },
  cars: { entry: "cars", path: "/cars", office: true },
  carRegister: { entry: "cars", path: "/cars/register", office: true },
  carAllowances: { entry: "cars", path: "/cars/allowances", office: true },
  carFleet: { entry: "cars", path: "/cars/fleet", office: true },
  carPlaces: { entry: "cars", path: "/cars/places", office: true },
  visits: { entry: "visits", path: "/visits", office: true },
  officeDuty: { entry: "duty", path: "/duty", office: true },
  officePlans: { entry: "duty", path: "/duty/contingency", office: true },
  veteranRoll: { entry: "veterans", path: "/veterans", office: true },
  veteranRounds: { entry: "veterans", path: "/veterans/rounds", office: true },
  veteranWishes: { entry: "veterans", path: "/veterans/wishes", office: true },
  followUpLedger: { entry: "followUp", path: "/follow-up", office: true },
  followUpDigest: { entry: "followUp", path: "/follow-up/digest", office: true },
  followUpUnits: { entry: "followUp", path: "/follow-up/units", office: true },
  followUpCirculars: { entry: "followUp", path: "/follow-up/circulars", office: true },
  suggestionDesk: { entry: "suggestions", path: "/suggestions", office: true },
  yearPlan: { entry: "year", path: "/year", office: true },
  archives: { entry: "year", path: "/year/archives", office: true },
  suggestionHandling: { entry: "suggestions", path: "/suggestions/handling", office: true },
  suggestionPromises: { entry: "suggestions", path: "/suggestions/promises", office: true },
  suggestionReport: { entry: "suggestions", path: "/suggestions/report", office: true },
  deputyRecord: { entry: "suggestions", path: "/deputy-record", office: true },
  suggestionSettings: { entry: "suggestions", path: "/suggestions/settings", office: true },
  officeSettings: { ...ADMINISTERED, path: "/rooms/settings", officer: "SYSTEM_ADMINISTRATOR" },
  accounts: { ...ADMINISTERED, path: "/admin/accounts", officer: "SYSTEM_ADMINISTRATOR" },
  channels: { ...ADMINISTERED, path: "/admin/channels", officer: "SYSTEM_ADMINISTRATOR" },
  neighbourSettings: { ...ADMINISTERED, path: "/neighbours/settings" },
  screens: { ...ADMINISTERED, path: "/admin/screens", officer: "SYSTEM_ADMINISTRATOR" },
  webhooks: { ...ADMINISTERED, path: "/admin/webhooks", officer: "SYSTEM_ADMINISTRATOR" },
  signInRules: { ...ADMINISTERED, path: "/admin/sign-in", officer: "SECURITY_ADMINISTRATOR" },
  backup: { ...ADMINISTERED, path: "/admin/backup" },
  audit: { ...ADMINISTERED, path: "/admin/audit", officer: "AUDITOR" },
  myAccount: { entry: "settings", path: "/my-account", officer: "all" },
  tokens: { entry: "settings", path: "/my-account/tokens", office: true, officer: "SYSTEM_ADMINISTRATOR" },
} as const satisfies Record<string, OfficeEntry>
export type OfficePage = keyof typeof OFFICE_PAGES

/** The pages that go with an area when it is switched off. */
const PAGES_OF_AREA: Readonly<Record<OptionalArea, readonly (EventPage | OfficePage)[]>> = {
  "follow-up": ["followUpLedger", "followUpDigest", "followUpUnits", "followUpCirculars", "bulletins"],
  duty: ["duty", "incidents", "officeDuty", "officePlans"],
  deputies: [
    "suggestionDesk",
    "suggestionHandling",
    "suggestionPromises",
    "suggestionReport",
    "suggestionSettings",
    "deputyRecord",
  ],
  logistics: ["buses", "lodging", "meals", "costs", "visits"],
  cars: ["cars", "carRegister", "carAllowances", "carFleet", "carPlaces"],
  veterans: ["veteranRoll", "veteranRounds", "veteranWishes"],
  year: ["yearPlan", "archives", "archive", "lessons"],
  integration: ["neighbours", "neighbourSettings", "screens", "webhooks", "tokens"],
}

const isOff = (page: EventPage | OfficePage, off: AreasOff): boolean =>
  off.some((area) => PAGES_OF_AREA[area].includes(page))

const isRunning = (actor: UserActor): boolean => actor.role === "ADMINISTRATOR" || actor.role === "ORGANISER"

/** The pages of an event that this actor may use, in order. */
export const eventPagesOf = (
  actor: UserActor,
  membership: Membership,
  off: AreasOff = [],
  assembly: Assembly = "congress",
): EventPage[] =>
  (Object.keys(EVENT_PAGES) as EventPage[]).filter((key) => {
    const { area, office, runs, congress, atDesk }: Page = EVENT_PAGES[key]
    if (isOff(key, off) || (congress && !ASSEMBLIES[assembly].hasPresidium)) return false
    if (entryOfPage(key, assembly) === null) return false
    if (atDesk) return ASSEMBLIES[assembly].hasOpenSessions && mayKeepDoor(actor, membership)
    if (runs) return isRunning(actor)
    if (office && actor.role === "DOOR") return false
    return !area || actor.role !== "CLERK" || (membership?.areas.includes(area) ?? false)
  })

/** The office's pages that this actor may use, in order. */
export const officePagesOf = (actor: UserActor, off: AreasOff = []): OfficePage[] =>
  (Object.keys(OFFICE_PAGES) as OfficePage[]).filter((key) => {
    const page: OfficeEntry = OFFICE_PAGES[key]
    if (isOff(key, off)) return false
    if (isOfficer(actor.role)) return page.officer === actor.role || page.officer === "all"
    if (page.administrators) return actor.role === "ADMINISTRATOR"
    if (page.mayPlan) return mayBook(actor)
    return !page.office || actor.role !== "DOOR"
  })

/** Where an officer begins, who has no events. */
export const officerHome = (actor: UserActor): string =>
  officePagesOf(actor)
    .map((key) => OFFICE_PAGES[key].path)
    .find((path) => path.startsWith("/admin")) ?? "/my-account"

type Action = { path: string; area?: Area }

/** Actions offered by the search. `path` as in EVENT_PAGES. Names are in messages/<locale>/shell.json (`actions`). */
export const EVENT_ACTIONS = {
  addPerson: { path: "/people/new", area: "people" },
  importPeople: { path: "/people/import", area: "people" },
  importSchedule: { path: "/schedule/import", area: "meetings" },
  arrange: { path: "/schedule/arrange", area: "meetings" },
  exportSchedule: { path: "/schedule/export" },
  writeNotice: { path: "/notices/new", area: "notices" },
} as const satisfies Record<string, Action>

export const eventActionsOf = (actor: UserActor, membership: Membership) =>
  (Object.keys(EVENT_ACTIONS) as (keyof typeof EVENT_ACTIONS)[]).filter((key) => {
    const { area }: Action = EVENT_ACTIONS[key]
    return area ? mayEditArea(actor, membership, area) : actor.role !== "DOOR"
  })
