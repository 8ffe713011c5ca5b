import { expect, test } from "vitest"
import { kindInJson } from "@/lib/cli/earlier-values"
import { kindNamesOf } from "@/lib/cli/files/kind-names"
import { kindFromWords } from "@/lib/core/meetings/schema/kinds"

test.each([
  ["Workshop", "Workshop"],
  ["talk", "talk"],
  ["招待会", "招待会"],
  ["Plenary", "PLENARY"],
  ["大会", "PLENARY"],
])("the JSON of a command gives a schedule's kind %s as %s", (written, expected) => {
  expect(kindInJson(kindFromWords(written, kindNamesOf("大会=全体会议")))).toBe(expected)
})
