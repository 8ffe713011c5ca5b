import type { Say } from "next-intl"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Locale } from "@/lib/kernel/locale"
import { type ListValue, messageOfData, plainValues } from "@/lib/kernel/sentence"
import { type AbsenceProposal, ASSUMPTIONS, type AttendanceRecord, type RegisterNote } from "../schema/record"
import type { AbsenceRuleSet } from "../schema/rule-set"
import { OCCASIONS } from "../schema/rule-set"
import { lacksReason } from "./absences"
import { hasCome, meetingsHeld } from "./meetings-held"

const MOST_NAMED = 12

/** Each name once, and no more of them than a sentence can hold. */
export function someOf(names: readonly string[]): ListValue {
  const distinct = [...new Set(names)]
  return { list: distinct.length > MOST_NAMED ? [...distinct.slice(0, MOST_NAMED), "…"] : distinct }
}

export function noteText({ code, data = {} }: RegisterNote, t: Say<"absenceRules">, locale: Locale): string {
  const category = OCCASIONS.find((occasion) => occasion === data.category)
  return messageOfData(t, `notes.${code}`, {
    ...plainValues(data, locale),
    category: t(`category.${category ?? "other"}`),
  })
}

/** What was assumed and what was not used when these records were made, except for what is `named` elsewhere. */
export function readingNotes(records: readonly AttendanceRecord[], named: readonly string[] = []): RegisterNote[] {
  const assumed = ASSUMPTIONS.flatMap((code) => {
    const own = records.filter((record) => record.assumed?.includes(code))
    return [...groupedBy(own, ({ category }) => (code.startsWith("kind") ? category : ""))].map(([category, some]) => ({
      code,
      data: { count: some.length, meetings: someOf(some.map(({ meeting }) => meeting)), category },
    }))
  })
  const list = [...new Set(records.flatMap((record) => record.unused ?? []))]
    .filter((text) => !named.includes(text))
    .map((text) => `“${text}”`)
  return list.length === 0 ? assumed : [...assumed, { code: "unused", data: { texts: { list } } }]
}

/** Everything that a proposal rests on beside what the register says. It is printed wherever the proposal is. */
export const proposalTexts = (
  { notes, evidence }: Pick<AbsenceProposal, "notes" | "evidence">,
  t: Say<"absenceRules">,
  locale: Locale,
): string[] => [...notes, ...readingNotes(evidence)].map((note) => noteText(note, t, locale))

/** Why records that might have led to a proposal did not, as sentences. */
export function countingTexts(
  records: readonly AttendanceRecord[],
  sets: readonly AbsenceRuleSet[],
  t: Say<"absenceRules">,
  locale: Locale,
): string[] {
  const rules = sets.flatMap((set) => set.rules)
  const covered = new Set(
    [...rules, ...sets.flatMap((set) => set.asSessionAbsence)].flatMap(({ categories }) => categories),
  )
  const counted = records.filter(({ category }) => covered.has(category))
  const notes: RegisterNote[] = []
  const beside = OCCASIONS.filter((kind) => !covered.has(kind) && records.some(({ category }) => category === kind))
  if (beside.length > 0)
    notes.push({ code: "notCovered", data: { meetings: { list: beside.map((kind) => t(`category.${kind}`)) } } })
  const joined = meetingsHeld(counted).filter(
    ({ records: own }) => !own.every(hasCome) && new Set(own.map(({ person }) => person)).size < own.length,
  )
  if (joined.length > 0) notes.push({ code: "oneMeeting", data: { meetings: someOf(joined.map(({ name }) => name)) } })
  if (counted.length > 0 && !counted.some(hasCome) && rules.some((rule) => rule.window === "row" || rule.attendedBelow))
    notes.push({ code: "absenteesOnly" })
  const asksReasons = sets.some((set) => set.validReasons.length > 0) || rules.some((r) => r.counts === "nonMedical")
  const count = counted.filter((record) => !hasCome(record) && record.approved && lacksReason(record)).length
  if (asksReasons && count > 0) notes.push({ code: "noReason", data: { count } })
  return notes.map((note) => noteText(note, t, locale))
}
