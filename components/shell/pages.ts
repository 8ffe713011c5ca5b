import { mayEditArea } from "@/lib/events/policy"
import type { Area, Membership } from "@/lib/events/schema"
import { isOfficer, type Officer, type UserActor } from "@/lib/kernel/actor"

/** The groups of the navigation follow the stages of an event. Groups without a visible page are hidden. */
export const PAGE_GROUPS = ["event", "prepare", "announce", "session", "support", "after", "rest"] as const
type PageGroup = (typeof PAGE_GROUPS)[number]

type Page = {
  group: PageGroup
  /** Relative to the event. For office pages ("/venues"), absolute. */
  path: string
  /** Clerks see the page only with this area. Undefined: all clerks. */
  area?: Area
  /** Not for door staff. */
  office?: true
  /** Only for those who run events. */
  runs?: true
}

/**
 * The pages of an event, used by navigation and search. To add a page, add one line here and its name in
 * messages/<locale>/shell.json (`nav`). Each page checks its own permissions.
 */
export const EVENT_PAGES = {
  overview: { group: "event", path: "" },
  people: { group: "prepare", path: "/people", area: "people" },
  schedule: { group: "prepare", path: "/schedule" },
  seating: { group: "prepare", path: "/seating", area: "seating" },
  tasks: { group: "prepare", path: "/tasks", office: true },
  readiness: { group: "prepare", path: "/readiness", office: true },
  change: { group: "announce", path: "/change", runs: true },
  publish: { group: "announce", path: "/publish", office: true },
  notices: { group: "announce", path: "/notices", office: true, area: "notices" },
  print: { group: "announce", path: "/print", office: true },
  command: { group: "session", path: "/command", office: true },
  runSheets: { group: "session", path: "/run-sheets" },
  attendance: { group: "session", path: "/attendance" },
  duty: { group: "session", path: "/duty", office: true },
  incidents: { group: "session", path: "/incidents" },
  absences: { group: "after", path: "/absences", runs: true },
  settings: { group: "rest", path: "/settings", runs: true },
} as const satisfies Record<string, Page>
export type EventPage = keyof typeof EVENT_PAGES

/** `officer`: who has the page where the administration is divided among three. */
type OfficeEntry = { path: string; office?: true; administrators?: true; officer?: Officer }

/** Pages of the office that do not belong to an event. */
export const OFFICE_PAGES = {
  myTasks: { path: "/my-tasks", office: true },
  rooms: { path: "/rooms", officer: "SYSTEM_ADMINISTRATOR" },
  venues: { path: "/venues" },
  events: { path: "/events" },
  accounts: { path: "/admin/accounts", administrators: true, officer: "SYSTEM_ADMINISTRATOR" },
  channels: { path: "/admin/channels", administrators: true, officer: "SYSTEM_ADMINISTRATOR" },
  signInRules: { path: "/admin/sign-in", administrators: true, officer: "SECURITY_ADMINISTRATOR" },
  audit: { path: "/admin/audit", administrators: true, officer: "AUDITOR" },
} as const satisfies Record<string, OfficeEntry>
export type OfficePage = keyof typeof OFFICE_PAGES

const isRunning = (actor: UserActor): boolean => actor.role === "ADMINISTRATOR" || actor.role === "ORGANISER"

/** The pages of an event that this actor may use, in order. */
export const eventPagesOf = (actor: UserActor, membership: Membership): EventPage[] =>
  (Object.keys(EVENT_PAGES) as EventPage[]).filter((key) => {
    const { area, office, runs }: Page = EVENT_PAGES[key]
    if (runs) return isRunning(actor)
    if (office && actor.role === "DOOR") return false
    return !area || actor.role !== "CLERK" || (membership?.areas.includes(area) ?? false)
  })

/** The office's pages that this actor may use, in order. */
export const officePagesOf = (actor: UserActor): OfficePage[] =>
  (Object.keys(OFFICE_PAGES) as OfficePage[]).filter((key) => {
    const page: OfficeEntry = OFFICE_PAGES[key]
    if (isOfficer(actor.role)) return page.officer === actor.role
    if (page.administrators) return actor.role === "ADMINISTRATOR"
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
