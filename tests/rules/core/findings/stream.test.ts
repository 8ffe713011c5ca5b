import { existsSync } from "node:fs"
import { createTranslator } from "next-intl"
import { describe, expect, it, test } from "vitest"
import { endedMeetingIds } from "@/lib/core/findings/rules/ended"
import { checkLines, defineChecks, findAll } from "@/lib/core/findings/rules/find"
import type { CheckSet } from "@/lib/core/findings/schema"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { LOCALES } from "@/lib/kernel/locale"
import { writtenValues } from "@/lib/kernel/sentence"
import { SEVERITY_CHOICES } from "@/lib/kernel/severity"
import { messagesOf } from "@/lib/platform/messages"
import { readinessOf } from "@/lib/workflows/publishing/rules/readiness"
import { CHECKS, type EventSnapshot } from "@/lib/workflows/readiness/rules/registry"
import { at, meeting, planOf, ZONE } from "@/tests/rules/schedule/conflicts/plans"

/** A check that no release has: all it takes is this, its words and its test. */
const boothChecks = defineChecks({
  noun: "interpreting",
  needs: ["plan"],
  words: "findings",
  checks: {
    interpreter_without_booth: { severity: "warning", mendedAt: "booths" },
  },
  find: ({ plan }: { plan: { meetings: readonly MeetingPlan[] } }) =>
    plan.meetings
      .filter(({ note, roomId }) => note.includes("同传") && roomId === null)
      .map((one) => ({
        code: "interpreter_without_booth" as const,
        key: `interpreter_without_booth:${one.id}:${one.from}`,
        meetingIds: [one.id],
        at: one.from,
        sentence: {
          key: "findings.interpreter_without_booth",
          values: { meeting: one.title, when: { time: one.from ?? 0 }, booths: { list: ["甲", "乙"] } },
        },
      })),
})

test.each([
  { now: 659, judgeSaving: false, closedIds: [], found: 1 },
  { now: 660, judgeSaving: false, closedIds: [], found: 0 },
  { now: 660, judgeSaving: true, closedIds: [], found: 1 },
  { now: 659, judgeSaving: true, closedIds: ["a"], found: 0 },
])("preparations end with the meeting, conflicts when it is closed: %o", ({ now, judgeSaving, closedIds, found }) => {
  const plan = { meetings: [{ id: "a", title: "a", note: "同传", roomId: null, from: 540, to: 660 }] }
  expect(
    findAll(
      [{ ...boothChecks, judgeSaving }],
      { plan, closedIds, endedIds: endedMeetingIds({ plan, now, closedIds }) },
      {},
    ),
  ).toHaveLength(found)
})

test("the gravest comes first, at every level, then by time", () => {
  const graded = defineChecks({
    noun: "graded",
    needs: ["plan"],
    words: "findings",
    judgeSaving: true,
    checks: { graded: { severity: "warning", source: "test", mendedAt: "schedule" } },
    find: (_: { plan: object }) =>
      (["warning", "blocksPublishing", "blocksSaving", "blocksPublishing"] as const).map((severity, n) => ({
        code: "graded" as const,
        key: `${severity}${n}`,
        meetingIds: [],
        at: 9 - n,
        severity,
        sentence: { key: "", values: {} },
      })),
  })
  expect(findAll([graded], { plan: {} }, {}).map(({ key }) => key)).toEqual([
    "blocksSaving2",
    "blocksPublishing3",
    "blocksPublishing1",
    "warning0",
  ])
})

describe("a new check", () => {
  const sets: readonly CheckSet<EventSnapshot>[] = [...CHECKS, boothChecks]
  const plan = planOf([
    meeting("talks", "14:00-15:00", "", "p", { note: "要同传" }),
    meeting("one", "09:00-10:00", "A", "p"),
    meeting("two", "09:30-10:30", "B", "p"),
  ])
  const found = (chosen = {}) => findAll(sets, { plan }, chosen)
  const booth = (chosen = {}) => found(chosen).find(({ code }) => code === "interpreter_without_booth")

  it("flows in one stream with those there are, what blocks first", () => {
    expect(found().map(({ code, severity }) => `${code} ${severity}`)).toEqual([
      "person_twice blocksPublishing",
      "no_room warning",
      "interpreter_without_booth warning",
    ])
    expect(booth()).toMatchObject({ noun: "interpreting", at: at("14:00"), meetingIds: ["talks"] })
    expect(found().map(({ mendPath }) => mendPath)).toEqual(["schedule#conflicts", "schedule#conflicts", "booths"])
  })

  it("obeys what the office and the event choose", () => {
    expect(booth({ interpreter_without_booth: "blocksPublishing" })?.severity).toBe("blocksPublishing")
    expect(found({ interpreter_without_booth: "blocksPublishing" })[1]?.code).toBe("interpreter_without_booth")
    expect(booth({ interpreter_without_booth: "hidden" })).toBeUndefined()
    // Nobody asks this check before a change is saved.
    expect(booth({ interpreter_without_booth: "blocksSaving" })?.severity).toBe("blocksPublishing")
    const choices = SEVERITY_CHOICES.filter((choice) => choice !== "blocksSaving")
    const line = { noun: "interpreting", code: "interpreter_without_booth", choices }
    expect(checkLines(sets)).toContainEqual({ ...line, below: "warning" })
    expect(checkLines(sets, { interpreter_without_booth: "hidden" })).toContainEqual({ ...line, below: "hidden" })
  })

  it("can be waived like any other, until it changes", () => {
    const judged = (findings: ReturnType<typeof found>, keys: readonly string[]) =>
      readinessOf(findings.map((one) => ({ ...one, waived: keys.includes(one.key) ? {} : null })))
    const graver = { interpreter_without_booth: "blocksPublishing" } as const
    const key = booth()?.key ?? ""
    expect(judged(found(graver), [key]).blockers.map(({ code }) => code)).toEqual(["person_twice"])
    expect(judged(found(graver), [key]).waived.map(({ code }) => code)).toEqual(["interpreter_without_booth"])
    const later = planOf([meeting("talks", "15:00-16:00", "", "p", { note: "要同传" })])
    expect(judged(findAll(sets, { plan: later }, graver), [key]).blockers.map(({ code }) => code)).toEqual([
      "interpreter_without_booth",
    ])
  })

  it.each([
    ["zh-CN", "「{meeting}」{when}，{booths}", "「talks」14:00，甲、乙"],
    ["en", "“{meeting}” {when}: {booths}", "“talks” 14:00: 甲, 乙"],
  ] as const)("is worded in %s from plain values", (locale, message, expected) => {
    const sentence = booth()?.sentence ?? { key: "", values: {} }
    const t = createTranslator({ locale, messages: { findings: { interpreter_without_booth: message } } })
    const values = writtenValues(sentence, { locale, zone: ZONE, word: (key) => key })
    expect(t("findings.interpreter_without_booth", values as never)).toBe(expected)
  })

  it("is not asked where the snapshot lacks what it needs", () => {
    expect(findAll(sets, {}, {})).toEqual([])
  })
})

const wordOf = (locale: (typeof LOCALES)[number], path: string): unknown =>
  path
    .split(".")
    .reduce<unknown>((node, key) => (node as Record<string, unknown> | undefined)?.[key], messagesOf(locale))

describe.each(LOCALES)("every check has its words in %s", (locale) => {
  it.each(CHECKS.flatMap(({ noun, words, checks }) => Object.keys(checks).map((code) => [code, noun, words] as const)))(
    "%s",
    (code, noun, words) => {
      const paths = [
        `${words}.findings.${code}`,
        `findings.titles.${code}`,
        `findings.explain.${code}`,
        `rules.nouns.${noun}`,
      ]
      expect(paths.filter((path) => typeof wordOf(locale, path) !== "string")).toEqual([])
    },
  )
})

test("every page on which a finding is mended exists, and has a word in both languages", () => {
  const pages = CHECKS[0]?.pages ?? {}
  const names = CHECKS.flatMap(({ checks }) => Object.values(checks).map(({ mendedAt }) => mendedAt))
  const faulty = [...new Set([...names, ...Object.keys(pages)])].filter((name) => {
    const [folder] = (pages[name]?.path?.({ meetingId: "[meetingId]" }) ?? name).split(/[?#]/)
    const worded = LOCALES.every((locale) => typeof wordOf(locale, `findings.mend.${name}`) === "string")
    return !worded || !existsSync(`app/(office)/events/[eventId]/${folder}/page.tsx`)
  })
  expect(faulty).toEqual([])
})

test("no code belongs to two nouns", () => {
  const codes = CHECKS.flatMap(({ checks }) => Object.keys(checks))
  expect(codes.length).toBe(new Set(codes).size)
})

test("what stands in the way of publishing: key tasks without an owner; people without a seat are a warning; waived ones pass", () => {
  const task = (kind: "NOTICE" | "MATERIALS" | "NAME_CARDS", ownerId: string | null) => ({
    meetingId: "opening",
    kind,
    ownerId,
  })
  const title = "第一次全体会议"
  const plan = planOf([meeting("opening", "09:00-10:00", "A", "p q", { title, kind: "PLENARY" })])
  const without = { code: "without_seat", severity: "warning", participationIds: ["q"], seatIds: [] } as const
  const seating = [
    {
      meetingId: "opening",
      title,
      from: at("09:00"),
      alarm: null,
      findings: [{ ...without, count: 1, names: { list: ["q"] } }],
    },
  ]
  const waived = "task_without_owner:opening:NAME_CARDS"
  const findings = findAll(CHECKS, { plan, seating, tasks: [task("NOTICE", "x"), task("MATERIALS", null)] }, {})
  const found = readinessOf(findings.map((one) => ({ ...one, waived: one.key === waived ? {} : null })))
  expect(found.blockers.map((item) => item.key)).toEqual(["task_without_owner:opening:MATERIALS"])
  expect(found.warnings).toMatchObject([{ code: "without_seat", about: title, sentence: { values: { count: 1 } } }])
  expect(found.waived.map((item) => item.key)).toEqual([waived])
})
