import { isCongressOffice } from "@/lib/kernel/office-profile"
import { NO_CHAIR } from "../schema"
import type { Invitee } from "../schema/people"

/** Who chairs: whoever the form names, or else, in a congress office, the first by rank. A leader who is only a guest does not chair a body's meeting. */
export function chairAmong<Person extends Pick<Invitee, "key" | "isMember">>(
  people: readonly Person[],
  chair: string,
): Person | undefined {
  if (chair === NO_CHAIR) return undefined
  const chosen = people.find(({ key }) => key === chair)
  if (chosen || !isCongressOffice()) return chosen
  return people.find(({ isMember }) => isMember) ?? people[0]
}
