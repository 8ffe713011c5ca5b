import { expect, it } from "vitest"
import { proposeFor } from "@/lib/day/absence-rules/rules/propose"
import { SHIPPED_RULE_SETS } from "@/lib/day/absence-rules/rules/shipped"
import type { AttendanceRecord, Occasion } from "@/lib/day/absence-rules/schema/record"
import { dayAfter } from "@/lib/kernel/when/days"

const SIGNS: Record<string, Partial<AttendanceRecord>> = {
  ".": {},
  x: { standing: "absent" },
  r: { standing: "leave", reason: "出差" },
  l: { standing: "leave", approved: true, reason: "出差" },
  m: { standing: "leave", approved: true, reason: "住院" },
  t: { standing: "late" },
  e: { standing: "early" },
}

/** One sign for each meeting, on days in a row; a slash begins the next year. */
const recordsOf = (category: Occasion, text: string): AttendanceRecord[] =>
  text.split("/").flatMap((year, later) =>
    [...year].map((sign, day): AttendanceRecord => {
      return {
        person: "p",
        date: dayAfter(`${2024 + later}-03-01`, day),
        meeting: `${2024 + later}年第${day + 1}次会议`,
        category,
        standing: "present",
        approved: false,
        reason: "",
        askedOn: "",
        ...SIGNS[sign],
      }
    }),
  )
const proposed = (set: string, records: AttendanceRecord[], on = "2026-12-31", termFrom = "") =>
  proposeFor(
    records.toReversed(),
    SHIPPED_RULE_SETS.filter(({ id }) => id === set),
    on,
    termFrom,
  )
    .map(({ rule, evidence }) => `${rule.action} ${evidence.length}`)
    .join(", ")

it.each<[string, Occasion, string, string]>([
  ["nangong", "committee", ".xx.", "advise 2"],
  ["nangong", "committee", ".x/x.", "advise 2"],
  ["nangong", "committee", "xlx", ""],
  ["nangong", "committee", "x.r.x", "advise 3"],
  ["nangong", "committee", "x.x./.x", ""],
  ["guizhou", "committee", "x..x", "advise 2"],
  ["guizhou", "committee", "x/x", ""],
  ["xiamen", "committee", "ll....", ""],
  ["xiamen", "committee", "llm...", "explain 3"],
  ["xiamen", "committee", "xxx......", "criticise 3, advise 3"],
  ["dongan", "committee", "t.", ""],
  ["dongan", "committee", "t.e", "criticise 2"],
  ["dongan", "committee", "te/x", "criticise 3, advise 3"],
  ["dongan", "committee", "lm", "explain 2"],
  ["dongan", "committee", "l.l.m", ""],
  ["dongan", "committee", "l.l.l", "advise 3"],
  ["dongan", "session", "x/x", "criticise 2, end 2"],
  ["meishan", "plenary", "xxxx", ""],
  ["meishan", "plenary", "xx/x.x", "end 4"],
  ["meishan", "delegation", "xxxx/xxx", ""],
  ["meishan", "delegation", "xxxx/xxxx", "end 8"],
  ["meishan", "session", "l/m", "advise 2"],
  ["meishan", "activity", "xl/xlm", "advise 5"],
  ["yuncheng", "committee", "ml", "explain 1"],
  ["law", "session", "x/./x", "end 2"],
  ["law", "session", "x/l", ""],
  ["law", "plenary", "xx", ""],
])("%s, %s %s: %s", (set, category, text, expected) => {
  expect(proposed(set, recordsOf(category, text))).toBe(expected)
})

it("counts neither what comes later nor an earlier term", () => {
  const records = recordsOf("session", "x/x")
  expect([
    proposed("law", records, "2025-02-28"),
    proposed("law", records, "2026-01-01", "2025-01-01"),
    proposed("law", records, "2029-06-01"),
  ]).toEqual(["", "", ""])
})

it("takes leave that was asked for too late as absence, where the rules do", () => {
  const asked = (askedOn: string) =>
    proposed(
      "sanya",
      recordsOf("committee", "l").map((record) => ({ ...record, askedOn })),
    )
  expect([asked("2024-02-27"), asked("2024-02-28")]).toEqual(["", "explain 1"])
})

it("lets no activity between two meetings break a run", () => {
  const missed = recordsOf("committee", "x/x").map((record) => ({ ...record, meeting: "常委会会议" }))
  expect(proposed("nangong", [...missed, ...recordsOf("activity", "...")])).toBe("advise 2")
})

it.each<[string, string, string]>([
  ["dongan", "非因病请假", ""],
  ["yuncheng", "事由不符", ""],
])("%s does not take leave without a reason as %s", (set, _, expected) => {
  const records = recordsOf("committee", "l.l.l").map((record) => ({ ...record, reason: "" }))
  expect(proposed(set, records)).toBe(expected)
})

it("works out no share from absentees alone, and counts a meeting without one's record as attended", () => {
  const others = recordsOf("committee", ".........").map((record) => ({ ...record, person: "q" }))
  const own = recordsOf("committee", "l...l...l").filter(({ standing }) => standing === "leave")
  expect([proposed("xiamen", own), proposed("xiamen", [...own, ...others])]).toEqual(["", ""])
})

it("counts no absence from a session for somebody who came to one of its sittings", () => {
  const sessions = recordsOf("session", "x/x")
  expect(proposed("law", [...sessions, ...recordsOf("delegation", "/x.")])).toBe("")
  expect(proposed("law", [...sessions, ...recordsOf("delegation", "/xx")])).toBe("end 2")
})

it("takes unnumbered days that follow each other as one meeting, and its mildest standing", () => {
  const unnumbered = (text: string) =>
    recordsOf("committee", text).map((record) => ({ ...record, meeting: "常委会会议" }))
  expect(["xxx", "xx/xx", "xl/xx", "x./xx"].map((text) => proposed("nangong", unnumbered(text)))).toEqual([
    "",
    "advise 4",
    "",
    "",
  ])
})
