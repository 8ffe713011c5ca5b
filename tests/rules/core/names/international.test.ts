import { expect, test } from "vitest"
import { byName } from "@/lib/core/directory/rules/order"
import { phones } from "@/lib/core/imports/rules/kinds/phone"
import { sortNames } from "@/lib/core/names/rules/order"
import { normalisePhone } from "@/lib/core/names/rules/phone"
import { matchesKey } from "@/lib/core/names/rules/search"
import { searchKeyOf } from "@/lib/core/names/rules/search-key"
import { officePhones } from "@/lib/core/people/rules/import/kinds"
import { LONDON, pretendProfile } from "@/tests/support/office-profile"

test.each([
  ["GB", "+44 (0)7700 900321", "+447700900321"],
  ["GB", 7700900321, "+447700900321"],
  ["GB", 447700900321, "+447700900321"],
  ["GB", "+86 138 0000 1111", "+8613800001111"],
  ["US", "1 (202) 555-0143", "+12025550143"],
  ["US", "0044 7700 900321", "+447700900321"],
  ["AU", "0491 570 156", "+61491570156"],
  ["DE", "030/23125 123", "+493023125123"],
  ["CN", "(+44) 7700 900321", "+447700900321"],
  ["CN", "+86 138 0000 1111", "13800001111"],
])("an office in %s stores %s as %s, and reads that again", (country, written, phone) => {
  pretendProfile({ ...LONDON, country })
  expect([normalisePhone(written), normalisePhone(phone)]).toEqual([{ phone }, { phone }])
})

test.each([
  ["GB", "07700 90012", "+44770090012", true],
  ["GB", "(202) 555-0143", "+442025550143", true],
  ["GB", "020 7946 0123", "+442079460123", false],
  ["US", "(202) 555-0143", "+12025550143", false],
  ["US", "(202) 155-0143", "+12021550143", true],
  ["CN", "138 0000 1111", "13800001111", false],
  ["CN", "15400001111", "15400001111", true],
  ["CN", "0571-87654321", "057187654321", false],
  ["CN", "0571-876543", "0571876543", true],
  ["CN", "87654321", "87654321", false],
])("an office in %s imports %s as %s; with a warning: %s", (country, text, phone, isWarned) => {
  pretendProfile({ ...LONDON, country })
  for (const kind of [phones, officePhones]) {
    const warnings: unknown[] = []
    const read = kind.read({ text, show: () => {}, warn: (...warning) => warnings.push(warning) })
    expect([read, warnings]).toEqual([[phone], isWarned ? [["phone_doubtful", { value: phone }]] : []])
  }
})

test.each([
  ["07700 9", "phone_short"],
  ["07700 900321 99", "phone_long"],
  ["07700 900321, 07700 900322", "phone_several"],
  ["ask Ann", "phone_letters"],
])("refuses %s as %s", (written, problem) => {
  pretendProfile(LONDON)
  expect(normalisePhone(written)).toEqual({ problem })
})

test.each([
  [
    "GB",
    [
      "Zoe Ábel",
      "Eva de Silva",
      "Tom King Jr.",
      "Zak Lee, PhD",
      "Ann Leeson",
      "Yo Ma",
      "Van Morris",
      "Ian Oakes",
      "Al O'Neill",
      "Sir Adam Reed",
      "Reed, Bo",
      "Dr Carl Reed",
      "Jan van den Bos",
    ],
  ],
  ["NL", ["Jan van den Bos", "Tom King", "Eva de Silva"]],
])("events and the directory in %s sort by surname", (country, names) => {
  pretendProfile({ ...LONDON, country })
  const people = names.map((name) => ({ name, unit: "", post: "" }))
  expect(sortNames(people.toReversed(), { rule: "surname", nameOf: ({ name }) => name })).toEqual(people)
  expect(people.toReversed().sort(byName)).toEqual(people)
})

test.each(["Sean", "oneill"])("%s finds Seán O’Neill", (query) => {
  expect(matchesKey(searchKeyOf("Seán O’Neill"), query)).toBe(true)
})
