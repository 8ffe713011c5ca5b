import type { Candidate } from "@/lib/core/names/rules/candidates"
import { withSearchKeys } from "@/lib/core/people/queries/search-keys"
import type { Participant } from "@/lib/core/people/schema"
import { inEveryLanguage, type Worded } from "@/lib/kernel/worded"
import { type AnswerLine, type Named, NEW_NAME } from "./change"
import { wordsOf } from "./words"

/** As many successors as a list offers. More are searched. */
const LISTED = 12
const say = wordsOf("lateChange")

/** People as a picker offers them. */
export const offeredPeople = (people: readonly Participant[]): (Candidate & Record<"unit" | "post", string>)[] =>
  withSearchKeys(
    people.map(({ id, name, unit, post, groupShortName }) => ({ id, name, unit: unit || groupShortName, post })),
  )

/** How the user picks who takes a role over, among the `eligible`. */
export function choiceOf(
  role: { name: Worded; empty?: string; takesNew?: boolean },
  eligible: readonly Participant[],
  to: Named | null,
): AnswerLine["choice"] {
  const { name, empty, takesNew } = role
  const people = offeredPeople(eligible)
  const nobody = { value: "", label: say((t) => t(empty ? "role.nobody" : "role.later")) }
  const choice = { label: name, value: to ? to.id || NEW_NAME + to.name : "" }
  if (takesNew) return { ...choice, options: [nobody], people, takesNew }
  if (people.length > LISTED) return { ...choice, options: [nobody], people }
  const options = people.map(({ id, name: own, unit, post }) => ({
    value: id,
    label: inEveryLanguage(() => [own, unit, post].filter(Boolean).join(" ")),
  }))
  return { ...choice, options: [...options, nobody] }
}
