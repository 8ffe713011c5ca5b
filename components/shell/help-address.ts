import type { ManualPage } from "@/lib/kernel/manual"

const EVENT = "/events/*"

/**
 * The page of the manual that explains each screen. "*" stands for one part of the address, and "/**" at the end for the page
 * itself and all below it. The first pattern that fits decides.
 */
export const SCREENS: Readonly<Record<string, ManualPage>> = {
  "/today": "today",
  "/today/untold": "untold",
  "/mailbox": "notices",
  "/my-tasks": "tasks",
  "/meetings": "next-meeting",
  "/meetings/chart": "seats",
  "/meetings/new": "small-meeting",
  "/meetings/*/edit": "small-meeting",
  "/meetings/*/agenda": "units",
  "/meetings/*/units": "units",
  "/events/*/people/units": "units",
  "/meetings/*/minutes/**": "minutes",
  "/meetings/*": "meeting-page",
  "/directory/links": "standing-links",
  "/directory/units/**": "standing-links",
  "/directory/bodies/*/attendance": "check-in",
  "/directory/bodies/*/new-term": "new-term",
  "/directory/rank": "rank",
  "/directory/**": "directory",
  "/rooms/settings/**": "settings",
  "/rooms/**": "rooms",
  "/venues/**": "rooms",
  "/veterans/rounds/**": "rounds",
  "/veterans/wishes": "rounds",
  "/veterans/**": "veterans",
  "/follow-up/circulars/**": "circular",
  "/follow-up/units": "circular",
  "/follow-up/import": "circular",
  "/follow-up/**": "follow-up",
  "/cars/register/**": "car-register",
  "/cars/driver-links": "car-register",
  "/cars/import": "car-register",
  "/cars/allowances/**": "car-allowances",
  "/cars/**": "cars",
  "/deputy-record/**": "deputy-record",
  "/visits/**": "visits",
  "/suggestions/handling/**": "replies",
  "/suggestions/promises": "replies",
  "/suggestions/report": "replies",
  "/suggestions/import": "replies",
  "/suggestions/**": "suggestions",
  "/year/archives": "archive",
  "/year/**": "year",
  "/duty/**": "duty",
  "/admin/audit/**": "undo",
  "/neighbours/**": "neighbours",
  "/admin/screens": "screens",
  "/admin/webhooks/**": "webhooks",
  "/admin/**": "settings",
  "/my-account": "settings",
  "/my-account/tokens": "tokens",
  "/start": "start",
  "/board/**": "check-in",
  "/live/**": "meeting-page",
  "/events": "start",
  [EVENT]: "start",
  [`${EVENT}/start`]: "start",
  [`${EVENT}/people/import`]: "importing",
  [`${EVENT}/people/form`]: "guest-list",
  [`${EVENT}/people/**`]: "people",
  [`${EVENT}/schedule/import`]: "importing",
  [`${EVENT}/schedule/**`]: "schedule",
  [`${EVENT}/meetings`]: "meeting-page",
  [`${EVENT}/run-sheets/**`]: "meeting-page",
  [`${EVENT}/seating/**`]: "seats",
  [`${EVENT}/preview`]: "notices",
  [`${EVENT}/publish`]: "notices",
  [`${EVENT}/notices/**`]: "notices",
  [`${EVENT}/change/**`]: "late-change",
  [`${EVENT}/attendance/*/votes`]: "votes",
  [`${EVENT}/attendance/*/elections`]: "votes",
  [`${EVENT}/attendance/*/polls`]: "polls",
  [`${EVENT}/desk`]: "guest-list",
  [`${EVENT}/attendance/**`]: "check-in",
  [`${EVENT}/absences/**`]: "check-in",
  [`${EVENT}/materials/**`]: "materials",
  [`${EVENT}/bulletins`]: "minutes",
  [`${EVENT}/print`]: "printing",
  [`${EVENT}/handbook`]: "handbook",
  [`${EVENT}/coverage`]: "coverage",
  [`${EVENT}/lodging/**`]: "lodging",
  [`${EVENT}/tasks/**`]: "tasks",
  [`${EVENT}/readiness/**`]: "tasks",
  [`${EVENT}/buses/**`]: "buses",
  [`${EVENT}/meals`]: "meals",
  [`${EVENT}/cars`]: "cars",
  [`${EVENT}/costs`]: "costs",
  [`${EVENT}/shifts`]: "tasks",
  [`${EVENT}/command`]: "duty",
  [`${EVENT}/duty/**`]: "duty",
  [`${EVENT}/incidents`]: "duty",
  [`${EVENT}/lessons`]: "archive",
  [`${EVENT}/archive`]: "archive",
  [`${EVENT}/history`]: "undo",
  "/history": "undo",
  [`${EVENT}/settings`]: "settings",
}

export function fitsScreen(pattern: string, path: string): boolean {
  const wanted = pattern.split("/")
  const given = path.split("/")
  const isOpen = wanted[wanted.length - 1] === "**"
  const fixed = isOpen ? wanted.slice(0, -1) : wanted
  const isLongEnough = isOpen ? given.length >= fixed.length : given.length === fixed.length
  return isLongEnough && fixed.every((part, index) => part === "*" || part === given[index])
}

/** Where 帮助 leads from the screen at `path`: to its page of the manual, or else to the list of contents. */
export function helpAddress(path: string): string {
  const found = Object.entries(SCREENS).find(([pattern]) => fitsScreen(pattern, path))
  return found ? `/help/${found[1]}` : "/help"
}
