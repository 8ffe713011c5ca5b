import type { WorkArea } from "@/lib/core/findings/schema/areas"

/** Areas as the office's files name them. */
export const AREA_WORDS: Readonly<Record<string, WorkArea>> = {
  通知: "notice",
  人员: "people",
  座次: "seats",
  桌牌: "cards",
  材料: "materials",
  会场: "venue",
  音响设备: "equipment",
  签到: "checkIn",
  主持词: "script",
  后勤: "logistics",
  安全: "security",
}

const HINTS: readonly (readonly [WorkArea, RegExp])[] = [
  ["cards", /桌牌|桌签|席卡/],
  ["script", /主持词/],
  ["equipment", /音响|话筒|试音|投影|屏幕|表决器/],
  ["checkIn", /签到|报到/],
  ["seats", /座次|排座|座位/],
  ["notice", /通知|回执/],
  ["materials", /材料|文件|报告|选票/],
  ["security", /安全|安保|消防|医/],
  ["venue", /会场|会标|横幅/],
  ["people", /人员|名单|请假/],
]

/** The area that the words of a task suggest. */
export const areaOfTitle = (title: string): WorkArea => HINTS.find(([, words]) => words.test(title))?.[0] ?? "logistics"
