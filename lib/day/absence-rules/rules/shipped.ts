import type { z } from "zod"
import type { AbsenceSettings } from "@/lib/core/events/schema/attendance"
import { JSON_LIMITS } from "@/lib/kernel/json/measure"
import { parseJson, shapedJson } from "@/lib/kernel/json/read"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { type AbsenceRule, type AbsenceRuleSet, absenceRuleSet, OCCASIONS } from "../schema/rule-set"

const byLaw: AbsenceRule = {
  id: "twice",
  categories: ["session"],
  counts: "unapproved",
  window: "term",
  times: 2,
  action: "end",
}
const ofMembers = (
  id: string,
  counts: AbsenceRule["counts"],
  window: AbsenceRule["window"],
  times: number,
  action: AbsenceRule["action"],
): AbsenceRule => ({ id, categories: ["committee"], counts, window, times, action })
/** For places whose rules say what is an absence but not what follows: it is brought up, with the mildest action. */
const anyAbsence: AbsenceRule = {
  id: "absent",
  categories: OCCASIONS.filter((occasion) => occasion !== "other"),
  counts: "unapproved",
  window: "year",
  times: 1,
  action: "explain",
}

/** Summaries of published rules. An office checks them against the text in force before it relies on one. */
const SETS: z.input<typeof absenceRuleSet>[] = [
  { id: "law", source: "《代表法》第六十二条第（三）项", rules: [byLaw] },
  {
    id: "nangong",
    source: "南宫市人大常委会委员无故不到会劝退办法",
    rules: [
      ofMembers("in-a-row", "unapproved", "row", 2, "advise"),
      ofMembers("in-a-year", "unapproved", "year", 3, "advise"),
    ],
  },
  {
    id: "guizhou",
    source: "《贵州省人大常委会组成人员守则》（2013年）",
    rules: [ofMembers("in-a-year", "unapproved", "year", 2, "advise")],
  },
  {
    id: "xiamen",
    source: "厦门市人大常委会组成人员出席会议的规定（2018年草案）",
    rules: [
      { ...ofMembers("share", "any", "year", 3, "explain"), attendedBelow: [2, 3] },
      ofMembers("in-a-year", "unapproved", "year", 3, "criticise"),
      ofMembers("in-a-year-resign", "unapproved", "year", 3, "advise"),
    ],
  },
  {
    id: "dongan",
    source: "东安县人大会议请假和考勤的规定（2012年）",
    lateAsAbsence: 2,
    rules: [
      { ...byLaw, id: "deputy-once", categories: ["session", "plenary"], times: 1, action: "criticise" },
      byLaw,
      ofMembers("member-once", "unapproved", "term", 1, "criticise"),
      ofMembers("leave-in-a-row", "approved", "row", 2, "explain"),
      ofMembers("leave-in-a-year", "nonMedical", "year", 3, "advise"),
      ofMembers("member-twice", "unapproved", "term", 2, "advise"),
    ],
  },
  {
    id: "meishan",
    source: "眉山市人大代表出席会议和参加活动的规定（2019年）",
    asSessionAbsence: [
      { categories: ["plenary"], times: 2 },
      { categories: ["delegation"], times: 4 },
    ],
    rules: [
      byLaw,
      { ...byLaw, id: "leave-twice", counts: "approved", action: "advise" },
      { id: "activities", categories: ["activity"], counts: "any", window: "term", times: 5, action: "advise" },
    ],
  },
  { id: "sanya", source: "《三亚市人大常委会会议请假办法》（2021年）", leaveDays: 3, rules: [anyAbsence, byLaw] },
  {
    id: "yuncheng",
    source: "运城市人大会议请假规定（2018年）",
    validReasons: [
      "上级",
      "中央",
      "省委",
      "省政府",
      "省人大",
      "市领导",
      "市委",
      "市政府",
      "党校",
      "公务出",
      "因公出国",
      "因公出境",
      "出访",
      "出国考察",
      "住院",
      "卧床",
      "抢险",
      "救灾",
    ],
    rules: [anyAbsence, byLaw],
  },
]

export const SHIPPED_RULE_SETS: readonly AbsenceRuleSet[] = SETS.map((set) => absenceRuleSet.parse(set))

/**
 * The rule sets that an event has chosen, and its own. Refuses as `parseJson` and `shapedJson`, and `absence_rules_wrong` for the id of
 * a shipped set. Of a key that stands twice in `stored` rules the last counts.
 */
export function chosenRuleSets(
  { ruleSets, ownRules }: AbsenceSettings,
  from: "stored" | "typed" = "stored",
): Outcome<AbsenceRuleSet[]> {
  const shipped = SHIPPED_RULE_SETS.filter(({ id }) => ruleSets.includes(id))
  if (ownRules === "") return accept(shipped)
  const json = parseJson(ownRules, JSON_LIMITS, from === "stored" ? "last" : "refuse")
  const own = json.ok ? shapedJson(json.value, absenceRuleSet) : json
  if (!own.ok) return own
  const { data } = own.value
  return shipped.some(({ id }) => id === data.id)
    ? refuse({ code: "absence_rules_wrong", at: "id" })
    : accept([...shipped, data])
}

/** The rule sets that hold in an event: those of its body, and those it adds. Refuses as `chosenRuleSets`. */
export function ruleSetsOf(own: AbsenceSettings, ofBody: AbsenceSettings | undefined): Outcome<AbsenceRuleSet[]> {
  const added = chosenRuleSets(own)
  if (!added.ok || !ofBody) return added
  const standing = chosenRuleSets(ofBody)
  if (!standing.ok) return standing
  const sets = [...standing.value]
  for (const set of added.value) {
    const other = standing.value.find(({ id }) => id === set.id)
    // Proposals are known by the id of their set, and an office may give two of its own the same.
    if (JSON.stringify(other) !== JSON.stringify(set)) sets.push(other ? { ...set, id: `${set.id}-event` } : set)
  }
  return accept(sets)
}
