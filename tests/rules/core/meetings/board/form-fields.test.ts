import { describe, expect, it } from "vitest"
import { askOfFields, fieldsOf, pickPlaceFields, readPlacement } from "@/components/schedule/board/form/fields"
import { toMinutes } from "@/lib/kernel/interval"
import { instantOf } from "@/lib/kernel/zoned"

const ZONE = "Asia/Shanghai"
const at = (day: string, time: string): number => {
  const instant = instantOf(day, time, ZONE)
  if (!instant) throw new Error(`${day} ${time}`)
  return toMinutes(instant)
}

describe("what a meeting's form begins with", () => {
  it.each([
    ["nothing given: nine on the day looked at", null, { day: "2027-01-12", from: "09:00", to: "10:00", roomId: "" }],
    [
      "a place on the board",
      { roomId: "a", from: at("2027-01-13", "14:15"), to: at("2027-01-13", "15:15") },
      { day: "2027-01-13", from: "14:15", to: "15:15", endDay: "", roomId: "a" },
    ],
    [
      "past midnight it ends on another day",
      { roomId: null, from: at("2027-01-13", "23:00"), to: at("2027-01-14", "01:00") },
      { day: "2027-01-13", from: "23:00", to: "01:00", endDay: "2027-01-14", roomId: "" },
    ],
  ])("%s", (_, place, fields) => {
    expect(fieldsOf(null, place, "2027-01-12", ZONE)).toMatchObject(fields)
  })
})

describe("what the server is asked", () => {
  const fields = fieldsOf(null, null, "2027-01-12", ZONE)
  it.each([
    ["a day and its clock", {}, { day: "2027-01-12", from: "09:00", to: "10:00", roomId: null, parentId: null }],
    ["without a day it waits for a time", { day: "", endDay: "2027-01-13" }, { day: "", from: "", to: "", endDay: "" }],
    ["a room and what it lies below", { roomId: "a", parentId: "b" }, { roomId: "a", parentId: "b" }],
  ])("%s", (_, part, input) => {
    expect(askOfFields({ ...fields, ...part })).toMatchObject(input)
  })
})

describe("a move typed into the form", () => {
  const fields = fieldsOf(null, null, "2027-01-12", ZONE)
  const usual = { meetingId: "m", roomId: null, from: at("2027-01-12", "09:00"), to: at("2027-01-12", "10:00") }
  it.each([
    ["takes the room", { roomId: "a" }, { ...usual, roomId: "a" }],
    ["may end days later", { endDay: "2027-01-14" }, { ...usual, to: at("2027-01-14", "10:00") }],
    ["needs a day", { day: "" }, null],
    ["needs a whole time", { from: "9:" }, null],
    ["needs an end after the start", { to: "09:00" }, null],
  ])("%s", (_, part, placement) => {
    expect(readPlacement("m", { ...fields, ...part }, ZONE)).toEqual(placement)
  })

  it("can be left out while the other edits are kept", () => {
    const edited = { ...fields, title: "Budget", note: "Bring the papers" }
    const moved = { ...edited, day: "2027-01-13", from: "14:00", to: "15:00", endDay: "2027-01-14", roomId: "a" }
    expect({ ...moved, ...pickPlaceFields(fields) }).toEqual(edited)
  })
})
