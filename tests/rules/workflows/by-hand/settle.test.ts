import { expect, test } from "vitest"
import {
  finishedMessages,
  lastPress,
  reopenedBy,
  type ToldPart,
  toldBesideGroup,
  toldByCopy,
  toldByText,
  upToRound,
} from "@/lib/workflows/by-hand/rules/settle"
import { OPENING } from "@/lib/workflows/by-hand/rules/shared"
import type { Tick } from "@/lib/workflows/by-hand/schema"
import { BED, derivedMatter, MOVE, message } from "./waiting"

const [line] = derivedMatter({ 张: { lines: [MOVE, BED] } }).open
/** The facts that are settled, and the rounds that end. */
const outcome = (parts: ToldPart[]): string =>
  parts
    .flatMap((part) => [...part.rows.map(({ key }) => key), ...finishedMessages(part).map(({ round }) => round)])
    .join(" ")

test.each([
  [[], "meeting bed 1 2", ""],
  [[BED], "meeting 1", "bed"],
  [[MOVE], "bed", "meeting 1"],
  [[MOVE, BED], "", "meeting bed 1 2"],
  [[{ factId: OPENING, text: "请参加。" }], "", "meeting bed 1 2"],
])(
  "the group's text and what is told beside it divide a line, whose messages end in order (case %#)",
  (left, group, beside) => {
    expect(outcome(toldByText([line], () => left))).toBe(group)
    expect(outcome([toldBesideGroup(line, () => left)])).toBe(beside)
  },
)

test.each([
  ["group", "meeting 1"],
  ["own", "meeting bed 1 2"],
  ["unit", ""],
] as const)("a copy of the kind %s settles only its own facts", (kind, expected) => {
  const copies = [
    ["group", "own"],
    ["own", "slip"],
  ] as const
  const heard = line.heard.map((row, at) => ({ ...row, copiedFor: copies[at] }))
  expect(outcome(toldByCopy([{ ...line, heard }], kind))).toBe(expected)
})

test.each([
  ["1", "meeting 1"],
  ["2", "meeting bed 1 2"],
  ["gone", ""],
])("a page of round %s has shown no later change", (round, expected) => {
  expect(outcome(upToRound(toldByText([line]), round, line.messages))).toBe(expected)
})

const tick = (participationId: string, round: string, how: Tick["how"], at: number): Tick => ({
  participationId,
  round,
  how,
  at: new Date(at),
})
const TICKS = [
  tick("张", "1", "group", 5),
  tick("张", "2", "group", 6),
  tick("李", "1", "group", 6),
  tick("张", "3", "direct", 7),
]

test.each([
  [undefined, "1", [1, 2]],
  ["张", "1", [0]],
  ["张", "4", [3]],
  ["王", "1", []],
])("undo for %s in round %s takes one press", (id, round, expected) => {
  expect(lastPress(TICKS, id, round).map((found) => TICKS.indexOf(found))).toEqual(expected)
})

test.each([
  ["a newer notice waits", {}, ["1"]],
  ["a task was told since", { kind: "task", how: "direct", knownAt: new Date(9) }, ["1"]],
  ["a newer notice was told since", { how: "direct", knownAt: new Date(9) }, []],
])("a tick is undone unless it is replaced: %s", (_, newer, expected) => {
  const messages = [
    message("张", "1", [], { how: "group", knownAt: new Date(5) }),
    message("张", "2", [], newer, { isDerived: true }),
  ]
  expect(reopenedBy([TICKS[0]], messages).map(({ round }) => round)).toEqual(expected)
})
