import type { Locale } from "@/lib/kernel/locale"
import { messageWith, plainValues } from "@/lib/kernel/sentence"
import { wordsFor } from "@/lib/platform/messages"
import { checkSeating } from "@/lib/seating/rules/check"
import { explainInfeasible } from "@/lib/seating/rules/feasible/explain"
import { wordValues } from "@/lib/seating/rules/word-values"
import type { SeatHallInput, SeatHallResult } from "@/lib/seating/schema"

export type Explained = { code: string; why: string }

/** Names said before "and n more". */
const SHOWN = 4

/** What a plan as a whole has to say: the engine's notes, what the checks find, and what of the requirements is impossible. */
export function explainPlan(input: SeatHallInput, result: SeatHallResult, locale: Locale): Explained[] {
  const t = wordsFor(locale, "seating")
  const seats = [...result.assignments, ...input.locked.filter((lock) => !isVoid(result, lock.participationId))]
  const isTooSmall = result.notes.some(({ code }) => code === "stage_too_small")
  // The note says it already.
  const findings = checkSeating({ ...input, seats, holds: result.holds, reserves: result.reserves }).filter(
    (finding) => !(isTooSmall && finding.code === "leaders_in_audience" && finding.way !== "leaders"),
  )
  return [
    ...result.notes.map((note) => ({
      code: note.code,
      why: messageWith(t, `notes.${note.code}`, { ...plainValues(wordValues(note), locale), assembly: "congress" }),
    })),
    ...findings.map((finding) => ({
      code: finding.code,
      why: messageWith(t, `findings.${finding.code}`, plainValues(wordValues(finding), locale)),
    })),
    ...impossible(input, locale),
  ]
}

const isVoid = (result: SeatHallResult, id: string): boolean => result.voidLocks.includes(id)

/** The smallest set of requirements and locks that cannot hold together, in one sentence, with its ids. */
function impossible(input: SeatHallInput, locale: Locale): (Explained & { constraints: readonly string[] })[] {
  const found = explainInfeasible(input)
  if (!found) return []
  const t = wordsFor(locale, "constraints")
  const comma = t("comma")
  const nameOf = new Map(input.participants.map((person) => [person.id, person.name]))
  const groupOf = new Map(input.participants.map((person) => [person.groupId ?? "", person.groupName]))
  const { ids, ...figures } = found.fact
  const words = ids.map((id) => nameOf.get(id) ?? groupOf.get(id) ?? id)
  const named =
    words.length > SHOWN
      ? t("andMorePeople", { names: words.slice(0, SHOWN).join(comma), count: words.length })
      : words.join(comma)
  const fact = t(`facts.${found.fact.code}`, {
    people: 0,
    seats: 0,
    steps: 0,
    ...figures,
    names: named || "none",
  })
  const numbers = (input.constraints ?? []).flatMap((constraint, index) =>
    found.constraintIds.includes(constraint.id) ? [t("numbered", { number: index + 1 })] : [],
  )
  const locks = found.lockedIds.map((id) => t("impossible.lock", { name: nameOf.get(id) ?? id }))
  const what = [...numbers, ...locks]
  const key = what.length === 0 ? "bare" : what.length === 1 ? "alone" : "core"
  const why = t(`impossible.${key}`, { what: what.join(comma), fact })
  return [{ code: "infeasible", why, constraints: found.constraintIds }]
}
