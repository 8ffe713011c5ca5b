import { expect, test } from "vitest"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import type { Change, PlanSnapshot } from "@/lib/session/itineraries/schema"
import { changeSentences } from "@/lib/workflows/publishing/rules/change-sentences"

const hours = (from: string, to: string, day = 13) => ({
  startsAt: `2027-01-${day}T${from}:00.000Z`,
  endsAt: `2027-01-${day}T${to}:00.000Z`,
})
const MEETING = {
  id: "m",
  title: "M",
  roomId: "A",
  scopeText: "",
  chair: [],
  speak: [],
  serve: [],
  ...hours("09:00", "11:00"),
}
const plan = (meetings: object[]) =>
  ({
    event: { zone: "UTC", title: "E" },
    rooms: ["A", "B"].map((id) => ({ id, name: id, venueName: "" })),
    meetings,
    seating: [],
  }) as unknown as PlanSnapshot

function sentences(edit: object, change: object, locale: Locale, others: object[] = []) {
  const changes = [{ meetingId: "m", beforeEndsAt: MEETING.endsAt, ...edit, ...change } as Change]
  const fact = {
    participationId: "p",
    changes,
    before: plan([MEETING, ...others]),
    after: plan([{ ...MEETING, ...edit }, ...others]),
  }
  return changeSentences(fact, { locale, t: wordsFor(locale, "notices"), changes: wordsFor(locale, "changes") })
}

const TIME = { code: "time_changed" }

test.each([
  [
    "1月13日M由9:00推迟至9:30，地点不变。",
    "M on 13 Jan now starts later, at 9:30 instead of 9:00, in the same place.",
    hours("09:30", "11:30"),
    TIME,
    true,
  ],
  [
    "1月13日M由9:00提前至8:30，地点不变。",
    "M on 13 Jan now starts earlier, at 8:30 instead of 9:00, in the same place.",
    hours("08:30", "11:00"),
    TIME,
    true,
  ],
  [
    "原定1月13日（周三）9:00的M，改在1月14日（周四）9:00举行，地点不变。",
    "M, planned for Wed 13 Jan at 9:00, is now on Thu 14 Jan at 9:00, in the same place.",
    hours("09:00", "11:00", 14),
    TIME,
    true,
  ],
  [
    "1月13日M的结束时间改为当天12:00。",
    "M on 13 Jan now ends on the same day at 12:00.",
    hours("09:00", "12:00"),
    TIME,
    true,
  ],
  [
    "1月13日（周三）9:00的M改在B举行，时间不变。",
    "M on Wed 13 Jan at 9:00 moves to B, at the same time.",
    { roomId: "B" },
    { code: "room_changed" },
    true,
  ],
  [
    "原定1月13日（周三）9:00的M，现已取消。",
    "M, planned for Wed 13 Jan at 9:00, is cancelled.",
    { cancelled: true },
    { code: "meeting_cancelled" },
    true,
  ],
  [
    "原定1月13日（周三）9:00的M，您无需参加。",
    "You no longer need to attend M on Wed 13 Jan at 9:00.",
    {},
    { code: "meeting_removed" },
    false,
  ],
  [
    "请您于1月13日（周三）9:00到A主持M。",
    "Please lead M on Wed 13 Jan at 9:00 in A.",
    { chair: ["p"] },
    { code: "meeting_added" },
    false,
  ],
  [
    "1月13日M改由他人主持，请您照常参加。",
    "You are no longer leading M on 13 Jan. It stays on your schedule.",
    {},
    { code: "role_changed", before: "CHAIR", role: "ATTEND" },
    false,
  ],
  [
    "1月13日M，您的座位改为3排5座。",
    "Your seat at M on 13 Jan is now Row 3, seat 5.",
    {},
    { code: "seat_changed", seat: { section: "", row: "3", label: "5" } },
    false,
  ],
])("a change reads %s", (chinese, english, edit, change, isForGroup) => {
  const { text, forGroup } = sentences(edit, change, "zh-CN")
  expect([text, sentences(edit, change, "en").text]).toEqual([chinese, english])
  expect(forGroup).toBe(isForGroup ? chinese : undefined)
})

test("a restated move names no former time, and one of two meetings with a title is told apart", () => {
  const { restated } = sentences(hours("09:30", "11:30"), TIME, "zh-CN", [{ ...MEETING, id: "other", roomId: "B" }])
  expect(restated).toBe("M（A）定于1月13日（周三）9:30在A举行，请以本通知为准。")
})

test.each([
  [2, "1月13日代表团会议由9:00提前至8:30，地点不变。"],
  [1, "1月13日石桥代表团会议由9:00提前至8:30，地点不变。"],
])("when %i of a slot's two groups move, the group reads %s", (count, expected) => {
  const before = ["石桥", "东岭"].map((id) => ({ ...MEETING, id, title: `${id}代表团会议`, scopeText: `${id}代表团` }))
  const after = before.map((meeting, at) => (at < count ? { ...meeting, ...hours("08:30", "11:00") } : meeting))
  const changes = [{ ...TIME, meetingId: "石桥", beforeEndsAt: MEETING.endsAt, endsAt: MEETING.endsAt }]
  const fact = { participationId: "p", changes, before: plan(before), after: plan(after) }
  const wording = { locale: "zh-CN", t: wordsFor("zh-CN", "notices"), changes: wordsFor("zh-CN", "changes") }
  expect(changeSentences(fact, wording).forGroup).toBe(expected)
})

test("somebody who is added to a dinner is told their own table", () => {
  const seats = ["other", "p"].map((participationId, index) => ({
    participationId,
    section: "",
    row: `${index + 8}`,
    label: "10",
    at: "table",
  }))
  const before = plan([MEETING])
  const after = { ...before, seating: [{ meetingId: "m", seats }] } as PlanSnapshot
  const fact = { participationId: "p", changes: [{ code: "meeting_added", meetingId: "m" } as Change], before, after }
  const { text } = changeSentences(fact, {
    locale: "en",
    t: wordsFor("en", "notices"),
    changes: wordsFor("en", "changes"),
  })
  expect(text).toMatch(/^Please attend M .* Your seat .*Table 9, seat 10/i)
})
