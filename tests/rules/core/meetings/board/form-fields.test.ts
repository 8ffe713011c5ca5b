import { describe, expect, it } from "vitest"
import { askOfFields, fieldsOf } from "@/components/schedule/board/form/fields"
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
