import { describe, expect, it } from "vitest"
import { filteredTasks, type TaskFilter } from "@/components/session/tasks/filter"
import type { TaskDto } from "@/lib/session/tasks/schema"

const task = (id: string, more: Partial<TaskDto>): TaskDto =>
  ({
    id,
    title: "",
    meetingTitle: "",
    ownerId: null,
    ownerName: "",
    helpers: [],
    status: "OPEN",
    dueAt: null,
    ...more,
  }) as TaskDto
const TASKS = [
  task("late", { title: "摆台", ownerId: "a", ownerName: "王芳", dueAt: "2027-01-11T10:00:00.000Z" }),
  task("free", { title: "茶水", meetingTitle: "第一次全体会议" }),
  task("done", {
    title: "签到",
    ownerId: "b",
    ownerName: "李明",
    helpers: [{ id: "a", name: "王芳" }],
    status: "DONE",
  }),
]

describe("which tasks are shown", () => {
  it.each<[string, Partial<TaskFilter>, string[]]>([
    ["open ones", {}, ["late", "free"]],
    ["overdue ones", { show: "overdue" }, ["late"]],
    ["ones without an owner", { show: "unowned" }, ["free"]],
    ["finished ones", { show: "done" }, ["done"]],
    ["all", { show: "all" }, ["late", "free", "done"]],
    ["somebody's, also as a helper", { show: "all", ownerId: "a" }, ["late", "done"]],
    ["by title", { show: "all", query: " 签到 " }, ["done"]],
    ["by meeting", { show: "all", query: "全体" }, ["free"]],
    ["by owner", { show: "all", query: "王芳" }, ["late"]],
  ])("%s", (_, filter, ids) => {
    const all = { show: "open", ownerId: "", query: "", ...filter } as const
    expect(filteredTasks(TASKS, all, new Date("2027-01-12T00:00:00Z"), "UTC").map(({ id }) => id)).toEqual(ids)
  })
})
