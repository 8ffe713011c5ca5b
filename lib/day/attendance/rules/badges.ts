import type { Participant } from "@/lib/core/people/schema"
import { fingerprint } from "@/lib/kernel/fingerprint"

type Wearer = Pick<Participant, "name" | "category" | "groupName" | "unit">

/** The words on somebody's badge; the category is its title. */
export const badgeFace = ({ name, category, groupName, unit }: Wearer) => ({ category, name, line: groupName || unit })

/** Changes when the badge has to be printed again. */
export const badgeMark = (person: Wearer): string => fingerprint(JSON.stringify(badgeFace(person)))
