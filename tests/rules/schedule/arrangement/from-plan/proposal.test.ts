import { createTranslator } from "next-intl"
import { expect, test } from "vitest"
import { sentenceText } from "@/lib/kernel/sentence"
import { blockingIn, proposalEffect } from "@/lib/schedule/arrangement/rules/from-plan/effect"
import { moveReasons } from "@/lib/schedule/arrangement/rules/from-plan/reasons"
import { keepTogether } from "@/lib/schedule/arrangement/rules/from-plan/settle"
import { whySentence } from "@/lib/schedule/arrangement/rules/why-words"
import type { ProposedMove } from "@/lib/schedule/arrangement/schema/wishes"
import { prepare } from "@/lib/schedule/conflicts/rules/prepare"
import { FINDING_KINDS, type Finding } from "@/lib/schedule/conflicts/schema"
import arrangement from "@/messages/zh-CN/schedule/arrangement.json"
import { at, meeting, person, planOf, ZONE } from "../../conflicts/plans"

const t = createTranslator({ locale: "zh-CN", messages: { arrangement }, namespace: "arrangement" })

const move = (meetingId: string, span: string, roomId: string): ProposedMove => {
  const [from = 0, to = 0] = span.split("-").map((clock) => at(clock))
  return { meetingId, revision: 0, roomId, from, to }
}

test("a part of a proposal is judged as it would be: half a change of rooms clashes, the whole does not", () => {
  const plan = planOf([meeting("1", "09:00-10:00", "A", "p"), meeting("2", "09:00-10:00", "B", "q")])
  const swap = [move("1", "09:00-10:00", "B"), move("2", "09:00-10:00", "A")]
  expect(proposalEffect(plan, swap)).toMatchObject({ arising: [], solved: [], people: ["p", "q"] })
  const half = proposalEffect(plan, swap.slice(0, 1))
  expect(half.arising.map((one) => one.kind)).toEqual(["room_taken"])
  expect([blockingIn(half.arising), half.people]).toEqual([1, ["p"]])
  expect(proposalEffect(plan, [])).toMatchObject({ arising: [], solved: [], people: [] })
})

test("why each meeting moves: what would be wrong at its old place", () => {
  const heading = (id: string) => meeting(id, "", "", "")
  const plan = planOf([
    meeting("clash", "09:00-10:00", "A", "p"),
    meeting("other", "09:30-10:30", "A", "q"),
    meeting("gives way", "11:00-12:00", "A", "r"),
    meeting("follows", "12:00-12:30", "B", "s", { waitsFor: [{ meetingId: "gives way", minutes: 0, days: 0 }] }),
    meeting("new", "", "", "t", { minutes: 30 }),
    meeting("nicer", "08:00-08:30", "B", "u"),
    heading("debates"),
    meeting("one", "16:00-17:00", "A", "v", { parentId: "debates" }),
    meeting("two", "16:00-17:00", "far", "w", { parentId: "debates" }),
    meeting("late", "16:30-17:30", "B", "v"),
  ])
  const moves = [
    move("clash", "11:00-12:00", "A"),
    move("gives way", "13:00-14:00", "A"),
    move("follows", "14:00-14:30", "B"),
    move("new", "08:00-08:30", "A"),
    move("nicer", "08:30-09:00", "B"),
    move("one", "15:00-16:00", "A"),
    move("two", "15:00-16:00", "B"),
  ]
  const prepared = prepare(plan)
  const told = [...moveReasons(plan, moves)].map(([id, reasons]) => [
    id,
    ...reasons.map((reason) => sentenceText(t, whySentence(reason, id, prepared), { locale: "zh-CN", zone: ZONE })),
  ])
  expect(told).toEqual([
    ["clash", "与“other”争用会堂·A"],
    ["gives way", "与“clash”争用会堂·A"],
    ["follows", "须在“gives way”之后举行"],
    ["new", "原未定时间和会场"],
    ["nicer", "减少路程，会场相对固定，间隔更充足"],
    ["one", "与会人员同时须参加“late”"],
    ["two", "与“one”同时进行"],
  ])
})

test.each(FINDING_KINDS.filter((kind) => !["people_unknown", "room_unconfirmed"].includes(kind)))(
  "there are words for a place that is left because of %s",
  (kind) => {
    const prepared = prepare(planOf([]))
    const told = [null, "somebody"].flatMap((outsideTitle) =>
      ["a", "b"].map((meetingId) => {
        const finding = { kind, a: "a", b: "b", outsideTitle, from: 0, to: 60, people: [] } as unknown as Finding
        return whySentence({ why: "finding", finding }, meetingId, prepared).key.replace("why.", "")
      }),
    )
    expect(Object.keys(arrangement.why)).toEqual(expect.arrayContaining(told))
  },
)

test("a meeting right after its parent on the same stage goes with it, unless that clashes", () => {
  const participants = [..."pqr"].map((id) => person(id))
  const family = [
    meeting("parent", "09:00-10:00", "A", "p q"),
    meeting("child", "10:00-10:30", "A", "p", { parentId: "parent" }),
  ]
  const moved = [move("parent", "14:00-15:00", "B")]
  const free = planOf(family, { participants })
  const both = new Set(["parent", "child"])
  expect(keepTogether(free, moved, both)).toEqual([...moved, move("child", "15:00-15:30", "B")])
  expect(keepTogether(free, moved, new Set(["parent"]))).toEqual(moved)
  const taken = planOf([...family, meeting("there", "15:00-16:00", "B", "r")], { participants })
  expect(keepTogether(taken, moved, both)).toEqual(moved)
})
