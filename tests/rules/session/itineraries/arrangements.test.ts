import { expect, test } from "vitest"
import { differencesOf } from "@/lib/session/itineraries/rules/arrangements"

const meal = (place: string) => ({ key: "meal", at: 600, sentence: { key: "mail.meal", values: { place } } })
const shown = (place: string, section = "day") => ({ ...meal(place), line: { section }, isSilent: false })
const silent = (place: string) => ({ ...shown(place), isSilent: true })

test.each([
  ["another line alone is no news", shown("A"), shown("A", "next"), undefined],
  ["a change keeps no line", shown("A"), shown("B"), [{ ...meal("B"), news: "changed", was: meal("A") }]],
  ["what is only shown changes in silence", silent("A"), silent("B"), undefined],
  ["it is given when it starts to be told", silent("A"), shown("A"), [{ ...meal("A"), news: "given", was: undefined }]],
  ["it is lost when it stops being told", shown("A"), silent("A"), [{ ...meal("A"), news: "lost", was: meal("A") }]],
])("%s", (_, before, after, expected) => {
  expect(differencesOf(new Map([["1", [before]]]), new Map([["1", [after]]])).get("1")).toStrictEqual(expected)
})
