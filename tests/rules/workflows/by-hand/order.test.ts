import { expect, test } from "vitest"
import { lineKey, linesOf, mattersOf } from "@/lib/workflows/by-hand/rules/lines"

const at = (time) => new Date(`2027-01-13T${time}:00Z`)
const starts = new Map([
  ["plan meeting morning", at("10:30")],
  ["plan meeting evening", at("19:00")],
])

test("people are rung in the order in which their news takes effect, whatever their rank", () => {
  const sessions = { leader: "evening", chair: "morning" }
  const messages = Object.keys(sessions).map((participationId, rank) => ({
    ...{ participationId, rank, eventId: "e", subject: "plan", round: "notice:1", kind: "notice", how: null },
    ...{ calls: [], createdAt: at("07:00"), due: at("08:30"), words: { isDerived: true, topic: "", title: "" } },
  }))
  const newsOf = ({ participationId }) => ({ lines: [{ factId: `plan meeting ${sessions[participationId]}` }] })
  const derived = new Map(messages.map((message) => [lineKey(message), { heard: [], starts, news: newsOf(message) }]))
  const [{ open }] = mattersOf(messages, linesOf(messages, derived))
  expect(open.map(({ participationId, due }) => [participationId, due])).toEqual([
    ["chair", at("10:30")],
    ["leader", at("19:00")],
  ])
})
