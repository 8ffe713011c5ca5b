import { toMinutes } from "@/lib/kernel/interval"
import { stampOf } from "@/lib/kernel/zoned"
import type { ReadLine } from "@/lib/session/tasks/rules/line"

const zone = "Asia/Shanghai"
const minutes = (text: string): number => toMinutes(new Date(`2027-${text}+08:00`))

const MEETINGS = [
  ["预备会议", "01-11", "15:00", "16:00"],
  ["主席团第一次会议", "01-11", "16:30", "17:30"],
  ["开幕大会", "01-12", "09:00", "11:30"],
  ["第二次大会", "01-13", "14:30", "17:00"],
  ["主席团第二次会议", "01-14", "09:00", "10:00"],
  ["第三次全体会议（闭幕）", "01-15", "15:00", "17:00"],
] as const

/** What a task line is read against on Wednesday 2027-01-06 at 10:00. Ids are names and titles. `only`: the meetings to keep. */
export function lineGround(only?: readonly string[]) {
  const meetings = MEETINGS.filter(([title]) => only?.includes(title) ?? true).map(([title, day, from, to]) => ({
    id: title,
    title,
    from: minutes(`${day}T${from}`),
    to: minutes(`${day}T${to}`),
    cancelled: false,
  }))
  return {
    now: new Date("2027-01-06T10:00+08:00"),
    leadGround: { event: { startsOn: "2027-01-11", endsOn: "2027-01-15", zone }, ownDays: {}, meetings },
    staff: ["苏波", "陆翔", "周一帆"].map((name) => ({ id: name, name })),
    meetings,
  }
}

/** The deadline as tests/fixtures/when/phrases.txt writes it. "none" also stands for the choice of having none. */
export function dueOfLine({ task, questions, unknown }: ReadLine): string {
  if (unknown.length > 0) return "?"
  const options = questions.find(({ part }) => part === "due")?.options ?? [task.dueAt]
  return options.map((at) => (at ? stampOf(new Date(at), zone).replace(/^2027-/, "") : "none")).join(", ")
}
