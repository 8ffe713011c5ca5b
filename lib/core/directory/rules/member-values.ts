import type { PersonValues } from "@/lib/core/people/schema"
import type { MemberPlace } from "../schema/body"

/** The fields of a list of people that say what somebody is in a body. */
export const PLACE_FIELDS = ["duty", "rank", "category", "groupName"] as const
type PlaceValues = Pick<PersonValues, (typeof PLACE_FIELDS)[number]>

export const placeOfValues = ({ duty, rank, category, groupName }: PlaceValues): MemberPlace => ({
  role: duty,
  rank,
  category,
  delegation: groupName,
})

export const valuesOfPlace = ({ role, rank, category, delegation }: MemberPlace): PlaceValues => ({
  duty: role,
  rank,
  category,
  groupName: delegation,
})
