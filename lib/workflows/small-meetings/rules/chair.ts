import { type Assembly, traitsOf } from "@/lib/core/events/rules/assembly"
import { NO_CHAIR } from "../schema"
import type { Invitee } from "../schema/people"

/** Who chairs: whoever the form names, or else, under a congress's rules, the first by rank. A leader who is only a guest does not chair a body's meeting. */
export function chairAmong<Person extends Pick<Invitee, "key" | "isMember" | "placeholder">>(
  people: readonly Person[],
  chair: string,
  assembly?: Assembly,
): Person | undefined {
  if (chair === NO_CHAIR) return undefined
  const chosen = people.find(({ key }) => key === chair)
  if (chosen || !traitsOf(assembly).followsCongressRules) return chosen
  return people.find(({ isMember }) => isMember) ?? people.find(({ placeholder }) => !placeholder)
}
