import { expect, test } from "vitest"
import { findingWords } from "@/lib/checks/queries/words"
import { CHECKS, type EventSnapshot } from "@/lib/checks/rules/registry"
import { checkLines, type FindMemory, findAll } from "@/lib/findings/rules/find"
import type { Locale } from "@/lib/kernel/locale"
import { isSame } from "@/lib/kernel/same"
import { messageOfData } from "@/lib/kernel/sentence"
import { wordsFor } from "@/lib/platform/messages"
import { randomOf } from "../seating/constraints/small"
import { type CleanEvent, cleanEvent } from "./clean-event"
import { cleanDay, DAY_FAULTS } from "./day-faults"
import { FAULTS } from "./faults"
import { cleanNotices, NOTICE_FAULTS } from "./notice-faults"

// Conflicts, seats, key tasks and stale prints have tables and properties of their own, beside their rules.
// The clean event lacks the parts that only they read.
const DETAILS = CHECKS.filter(({ words }) => words === "details")
// Those of the day itself are tried on an event that has run sheets, a roster and plans.
const OF_THE_DAY = DETAILS.filter(({ noun }) => ["runSheet", "duty", "incidents"].includes(noun))
const OF_NOTICES = DETAILS.filter(({ noun }) => ["units", "letters"].includes(noun))
const LATER_CODES = Object.keys({ ...DAY_FAULTS, ...NOTICE_FAULTS })
const found = (event: CleanEvent, memory?: FindMemory) =>
  findAll(
    "duty" in event ? OF_THE_DAY : "letters" in event ? OF_NOTICES : DETAILS,
    event as unknown as EventSnapshot,
    {},
    memory,
  )
const codesIn = (event: CleanEvent) =>
  found(event)
    .map(({ code }) => code)
    .sort()
const CODES = FAULTS.map(([code]) => code).sort()

function broken(code: string, n: number): CleanEvent {
  if (code in NOTICE_FAULTS) {
    const told = cleanNotices()
    NOTICE_FAULTS[code]?.(told, n)
    return told
  }
  if (code in DAY_FAULTS) {
    const day = cleanDay()
    DAY_FAULTS[code]?.(day, n)
    return day
  }
  const event = cleanEvent()
  for (const [own, plant] of FAULTS) if (own === code) plant(event, n)
  return event
}

test("a clean event has no finding, and every check has a fault to find", () => {
  expect(codesIn(cleanEvent())).toEqual([])
  expect([cleanDay(), cleanNotices()].flatMap(codesIn)).toEqual([])
  expect([...CODES, ...LATER_CODES].sort()).toEqual(
    checkLines(DETAILS)
      .map(({ code }) => code)
      .sort(),
  )
})

test.each(CODES)("%s alone is found in each of 160 mutations that break it", (code) => {
  for (let n = 0; n < 160; n++) expect(codesIn(broken(code, n)), `mutation ${n}`).toEqual([code])
})

test.each(LATER_CODES)("%s alone is found wherever it is planted, and can be said in both languages", (code) => {
  for (let n = 0; n < 12; n++) expect(codesIn(broken(code, n)), `mutation ${n}`).toEqual([code])
  for (const locale of ["zh-CN", "en"] as const)
    expect(found(broken(code, 0)).map(findingWords(locale, "Asia/Shanghai").finding).join()).not.toMatch(
      /[{}]|findings\.|undefined/,
    )
})

test("all faults in one plan are found once each, and can be said in both languages", () => {
  const event = cleanEvent()
  for (const [n, [, plant]] of FAULTS.entries()) plant(event, n)
  expect(codesIn(event)).toEqual(CODES)
  for (const locale of ["zh-CN", "en"] as const)
    for (const one of found(event))
      expect(findingWords(locale, event.event.zone).finding(one)).not.toMatch(/[{}]|findings\.|undefined/)
})

test.each([
  { part: "plan", codes: CODES },
  { part: "day", codes: Object.keys(DAY_FAULTS) },
  { part: "notices", codes: Object.keys(NOTICE_FAULTS) },
])("checking only what changed of the $part gives what a full run gives", ({ codes }) => {
  const memory: FindMemory = new Map()
  const random = randomOf(14)
  let last = cleanEvent()
  for (let n = 0; n < 7 * codes.length; n++) {
    const next = broken(codes[random(codes.length)] ?? "", n)
    last = {
      ...last,
      ...Object.fromEntries(
        Object.entries(next).filter(([part, value]) => !isSame(value, last[part as keyof CleanEvent])),
      ),
    }
    expect(found(last, memory)).toEqual(found(next))
  }
})

test("docs/checks.md lists every check", async () => {
  const said = (locale: Locale, key: string) => messageOfData(wordsFor(locale, "findings"), key)
  const lines = CHECKS.flatMap(({ checks }) => Object.entries(checks)).map(([code, { severity, source }], at) => {
    const example = found(broken(code, 0)).map(findingWords("zh-CN", "Asia/Shanghai").finding)
    return `| ${[at + 1, `\`${code}\``, said("zh-CN", `titles.${code}`), said("en", `explain.${code}`), severity, source, example].join(" | ")} |\n`
  })
  const head =
    "# Checks\n\nWritten from the code by `npx vitest run --project rules checks/details -u`. An office or an event can choose other severities.\n\n"
  const columns = "| | Code | Name | Rule | Severity | Source | Example |\n|---|---|---|---|---|---|---|\n"
  await expect(head + columns + lines.join("")).toMatchFileSnapshot("../../../docs/checks.md")
})
