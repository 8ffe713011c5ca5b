import { expect, test } from "vitest"
import { groupReminderText, type Owing } from "@/lib/core/notices/rules/reminder"
import { wordsFor } from "@/lib/platform/messages"

const MEETING = {
  event: "Budget review",
  title: null,
  when: "9 March, 10:00",
  place: "Room 2",
  deadline: "",
  contact: "Ann 555 0100",
}
const owing = (name: string, owedNames = 0): Owing => ({ id: name, name, owedNames })
const remind = (...all: Owing[]): string[] =>
  groupReminderText({ ...MEETING, owing: all }, wordsFor("en", "notices"), "en").split("\n")

test("a reminder for a group names the people who owe a reply, and the units that owe names", () => {
  expect(remind(owing("Ruth Oakes"), owing("Oakfield", 2), owing("Riverside", 1))).toEqual([
    "Reminder: Budget review, 9 March, 10:00, Room 2.",
    "We have no reply yet from Ruth Oakes. Please tell us soon whether you can come.",
    "We are still waiting for names from 2 organisations: Oakfield (2 names), Riverside.",
    "Please send us the name and job title of each attendee, or your apologies.",
    "Contact: Ann 555 0100",
  ])
})

test("it has no sentence for people or for units if there are none", () => {
  expect(remind(owing("Riverside", 1)).join()).not.toContain("no reply")
  expect(remind(owing("Ruth Oakes")).join()).not.toContain("names")
})
