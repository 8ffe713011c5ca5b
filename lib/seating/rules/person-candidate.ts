import type { Candidate } from "@/lib/core/names/rules/candidates"
import type { SeatingPerson } from "../schema"

/** A person of a plan, as a picker offers them. */
export const personCandidate = ({ id, shownName, groupName, unit, post, searchKey }: SeatingPerson): Candidate => ({
  id,
  name: shownName,
  unit: groupName || unit,
  post,
  searchKey,
})
