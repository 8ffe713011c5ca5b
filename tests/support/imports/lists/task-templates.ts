import type { Table } from "@/lib/kernel/sheets/sheet"
import { planTemplate, TEMPLATE } from "@/lib/session/tasks/rules/template-import"
import { readSheets } from "../read"

export const readTemplate = (tables: readonly Table[], { stored = undefined, ...options } = {}) =>
  readSheets(TEMPLATE, null, [...tables], { ...options, judge: (rows) => planTemplate(rows, "例会", stored) })

const TASKS = "印材料 摆桌牌 开门 备茶 发通知 试音 挂会标 核对名单".split(" ")

export const TASK_TEMPLATES = [
  {
    title: "Templates of tasks",
    list: TEMPLATE,
    read: readTemplate,
    stored: ({ writes }) => writes.rows.map((cells, at) => [cells, writes.keptColumns[at]]),
    gone: "已取消",
    clean: (row: number, pick) => ({
      id: `A${row + 1}`,
      applies: ["活动", "每次会议"][pick(2)],
      area: ["会场", "材料", "通知"][pick(3)],
      title: TASKS[row],
      due: `会前${1 + pick(9)}个工作日`,
      经办科室: ["秘书科", "行政科"][pick(2)],
    }),
  },
]
