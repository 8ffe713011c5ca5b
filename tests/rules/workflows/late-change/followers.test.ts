import { expect, it } from "vitest"
import { withFollowers } from "@/lib/workflows/late-change/rules/followers"

const meeting = (id: string, from: number, to: number, more: object = {}) => ({
  id,
  title: id,
  from,
  to,
  parentId: null,
  kind: "OTHER",
  roomId: "hall",
  scopes: [],
  cancelled: false,
  ...more,
})
const lunch = { kind: "MEAL" }

it.each([
  ["one right after it", 30, [meeting("a", 610, 640)], ["a"]],
  ["one right after it, also to an earlier time", -30, [meeting("a", 610, 640)], ["a"]],
  [
    "a chain, up to the first that keeps its distance",
    30,
    [meeting("a", 600, 660), meeting("b", 670, 690), meeting("c", 800, 830)],
    ["a", "b"],
  ],
  ["one that it would run into", 90, [meeting("a", 660, 700)], ["a"]],
  ["none that it leaps over", 300, [meeting("a", 660, 700)], []],
  ["none that shares neither room nor people", 30, [meeting("a", 610, 640, { roomId: "other" })], []],
  [
    "one that waits for it",
    30,
    [meeting("a", 610, 640, { roomId: "other", waitsFor: [{ meetingId: "plenary" }] })],
    ["a"],
  ],
  ["a meal that it would run into", 30, [meeting("a", 600, 660, lunch)], ["a"]],
  ["no meal otherwise", -30, [meeting("a", 600, 660, lunch)], []],
  ["none before it", 30, [meeting("a", 440, 470)], []],
  ["none when only the room changes", 0, [meeting("a", 610, 640)], []],
])("a meeting that is moved takes along %s", (_, shift, others, expected) => {
  const state = { meetings: [meeting("plenary", 480, 600), ...others], participants: [] }
  const move = { meetingId: "plenary", from: 480 + shift, to: 600 + shift, roomId: "hall", family: true }
  const { moved } = withFollowers(state, move, () => true)
  const starts = others.filter(({ id }) => expected.includes(id)).map(({ id, from }) => [id, from + shift])
  expect(moved.slice(1).map(({ id, from }) => [id, from])).toEqual(starts)
  const declined = withFollowers(state, move, () => false)
  expect([declined.moved.length, declined.offered.map(({ id }) => id)]).toEqual([1, expected.slice(0, 1)])
})
