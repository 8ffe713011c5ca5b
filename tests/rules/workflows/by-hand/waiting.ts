import { type HandMessage, handWords } from "@/lib/core/notices/schema/by-hand"
import { lineKey, linesOf, mattersOf } from "@/lib/workflows/by-hand/rules/lines"
import type { Matter } from "@/lib/workflows/by-hand/schema"
import type { NewsLine, Opening } from "@/lib/workflows/publishing/schema/news"

/** A stored message. A line is "text" or "about=text". A round's number is its time. */
export function message(name: string, round: string, lines: string[], more = {}, words = {}): HandMessage {
  const own = lines.map((line) => ({
    text: line.split("=").at(-1),
    about: line.includes("=") ? line.split("=")[0] : undefined,
  }))
  return {
    key: `${round}:${name}`,
    round,
    kind: "notice",
    subject: "written",
    eventId: "event",
    isWhole: false,
    participationId: name,
    personId: name,
    name,
    unit: "",
    groupName: "",
    rank: null,
    duty: "",
    category: "DEPUTY",
    urgent: false,
    due: null,
    calls: [],
    how: null,
    createdAt: new Date(Number(round) || 0),
    words: handWords.parse({ topic: "二次会议", title: "安排有变", body: "变动如下：", lines: own, ...words }),
    ...more,
  } as HandMessage
}

export const MOVE: NewsLine = {
  factId: "plan meeting",
  text: "由8点改为9点。",
  forGroup: "由8点改为9点。",
  restated: "定于9点。",
}
export const BUS: NewsLine = { factId: "buses ride", text: "请乘1号车。", forGroup: "8:30发车。", isPrivate: true }
export const BED: NewsLine = { factId: "lodging bed", text: "改住301。", isPrivate: true }
export const SEAT: NewsLine = { factId: "plan seat", text: "改坐3排。" }

export type Reader = { lines: NewsLine[]; opening?: Opening; more?: Partial<HandMessage> }

/** The matter of these people, by name. Each of a person's facts has changed in a round of its own, counted from 1. */
export function derivedMatter(readers: Record<string, Reader>): Matter {
  const people = Object.entries(readers).map(([name, { lines, opening, more }]) => {
    const ids = [...(opening ? ["plan invitation"] : []), ...lines.map(({ factId }) => factId)]
    const heard = ids.map((id, at) => ({
      part: id.split(" ")[0],
      key: id.split(" ")[1],
      value: 1,
      round: String(at + 1),
      copiedFor: [],
    }))
    const messages = heard.map(({ round }) =>
      message(name, round, [], { subject: "plan", ...more }, { isDerived: true }),
    )
    return {
      messages,
      heard,
      signature: ["秘书处"],
      starts: new Map(),
      news: { title: opening?.title ?? "安排有变", opening, lines },
    }
  })
  const all = people.flatMap(({ messages }) => messages).sort((a, b) => +a.createdAt - +b.createdAt)
  return mattersOf(all, linesOf(all, new Map(people.map((own) => [lineKey(own.messages[0]), own]))))[0]
}
