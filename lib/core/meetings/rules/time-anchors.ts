import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import type { Anchor } from "@/lib/kernel/when/phrase"

/** Words for a meeting from which a time is counted. No `meetingIds`: the one that the text is about, or the whole event. */
export type MeetingAnchor = Anchor & { readonly meetingIds: readonly string[] }

type Named = { readonly id: string; readonly title: string; readonly cancelled: boolean }

const ANY_MEETING: readonly Anchor[] = [
  ...["会", "会议", "大会", "活动"].map((name) => ({ name, common: true })),
  { name: "开会", edge: "start", common: true },
  { name: "散会", edge: "end", common: true },
  { name: "闭会", edge: "end" },
  { name: "开幕", edge: "start" },
  { name: "闭幕", edge: "end" },
]

/** A title, and what people say for it: 预备会, 第三次全会, 主席团会议, 闭幕式. */
function namesOf(title: string): string[] {
  const { name } = splitAnnotation(title)
  const [, ordinal] = /^主席团(第.{1,3}次)会议$/.exec(name) ?? []
  const full = [name, name.replace(/第.{1,3}次/, ""), ...(ordinal ? [`${ordinal}主席团会议`] : [])]
  const short = full.flatMap((each) => [
    each.replace(/会议$/, "会"),
    each.replace(/全体会议$/, "全会"),
    each.replace(/全体会议$/, "大会"),
  ])
  const [ceremony] = /[开闭]幕/.exec(title) ?? []
  return [title, ...full, ...short, ...(ceremony ? ["", "式", "会", "大会"].map((end) => ceremony + end) : [])]
}

/** The words by which a typed time can refer to these meetings (开幕大会前一天), and to any meeting (会前3天). */
export function meetingAnchors(meetings: readonly Named[]): MeetingAnchor[] {
  const anchors = new Map<string, MeetingAnchor>(
    ANY_MEETING.map((anchor) => [anchor.name, { ...anchor, meetingIds: [] }]),
  )
  const takingPlace = meetings.filter(({ cancelled }) => !cancelled)
  for (const { id, title } of takingPlace)
    for (const name of new Set(namesOf(title))) {
      const known = anchors.get(name)
      if (known?.common || name.length < 2) continue
      anchors.set(name, {
        name,
        edge: name === "开幕" ? "start" : undefined,
        meetingIds: [...(known?.meetingIds ?? []), id],
      })
    }
  return [...anchors.values()]
}
