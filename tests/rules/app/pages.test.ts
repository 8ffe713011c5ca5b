import { describe, expect, it } from "vitest"
import { eventActionsOf, eventPagesOf, officePagesOf } from "@/components/shell/pages"
import type { Role, UserActor } from "@/lib/kernel/actor"

const as = (role: Role): UserActor => ({ kind: "user", id: "1", name: "甲", role })
const DAY = ["meetingList", "command", "runSheets", "bulletins", "duty", "incidents"]
const LOGISTICS = ["coverage", "buses", "lodging", "meals", "materials", "handbook"]
const OF_CLERKS = [
  "overview",
  "schedule",
  "tasks",
  "shifts",
  "publish",
  "print",
  "attendance",
  "readiness",
  ...DAY,
  ...LOGISTICS,
]
const ALL = [
  "overview",
  "people",
  "schedule",
  "seating",
  "tasks",
  "shifts",
  "publish",
  "notices",
  "print",
  "settings",
  "change",
  "attendance",
  "absences",
  "lessons",
  "archive",
  "readiness",
  "costs",
  ...DAY,
  ...LOGISTICS,
]

describe("everybody sees the pages that are their business", () => {
  it.each([
    ["ADMINISTRATOR", [], ALL],
    ["ORGANISER", [], ALL],
    ["CHECKER", [], ALL.filter((page) => !["settings", "change", "absences", "lessons", "archive"].includes(page))],
    ["CLERK", ["tasks"], OF_CLERKS],
    ["CLERK", ["people", "notices"], [...OF_CLERKS, "people", "notices"]],
    ["CLERK", ["logistics"], [...OF_CLERKS, "costs"]],
    ["DOOR", [], ["overview", "people", "schedule", "seating", "attendance", "runSheets", "incidents", "meetingList"]],
  ] as const)("%s in charge of %j", (role, areas, pages) => {
    expect(eventPagesOf(as(role), { areas }).toSorted()).toEqual(pages.toSorted())
  })

  it("and of the office's own pages", () => {
    expect(officePagesOf(as("DOOR"))).toEqual(["today", "meetings", "events", "rooms", "venues", "myAccount"])
    expect(officePagesOf(as("CLERK"))).toEqual(expect.arrayContaining(["myTasks", "directory"]))
    expect(officePagesOf(as("CLERK"))).not.toContain("accounts")
    expect(officePagesOf(as("ADMINISTRATOR"))).toContain("audit")
  })
})

it("offers an action to those who may do it", () => {
  expect(eventActionsOf(as("DOOR"), { areas: [] })).toEqual([])
  expect(eventActionsOf(as("CLERK"), { areas: ["notices"] })).toEqual(["exportSchedule", "writeNotice"])
  expect(eventActionsOf(as("ORGANISER"), { areas: [] })).toContain("importPeople")
})
