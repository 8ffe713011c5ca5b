import { isInChina, type OfficeProfile } from "@/lib/kernel/office-profile"

/** What an office can switch off, in the order of its settings. Stored settings hold these names. */
export const OPTIONAL_AREAS = [
  "follow-up",
  "duty",
  "deputies",
  "logistics",
  "cars",
  "veterans",
  "year",
  "integration",
] as const
export type OptionalArea = (typeof OPTIONAL_AREAS)[number]
export type AreasOff = readonly OptionalArea[]

/** The nouns that fall silent with each. Tokens and webhooks are not among them: other programs rely on those. */
export const NOUNS_OF_AREA: Readonly<Record<OptionalArea, readonly string[]>> = {
  "follow-up": ["follow-up", "minutes"],
  duty: ["duty", "incidents"],
  deputies: ["suggestions", "replies", "deputy-record"],
  logistics: ["lodging", "buses", "meals", "costs", "visits"],
  cars: ["dispatch", "cars", "car-accounts"],
  veterans: ["veterans"],
  year: ["year", "lessons", "archive"],
  integration: ["neighbours", "screens"],
}

/** The kinds of message that leave the list 待通知 with each. */
export const MESSAGES_OF_AREA: Readonly<Record<OptionalArea, readonly string[]>> = {
  "follow-up": ["follow-up", "bulletin"],
  duty: ["duty", "incident"],
  deputies: ["suggestions", "record"],
  logistics: ["visit"],
  cars: ["cars"],
  veterans: ["veterans"],
  year: [],
  integration: [],
}

/** What an area cannot work without: the deadlines of suggestions are watched as items of follow-up, and veterans ride to their check-up. */
export const AREA_NEEDS: Readonly<Partial<Record<OptionalArea, OptionalArea>>> = {
  deputies: "follow-up",
  veterans: "cars",
}

/** What a new installation is offered as switched on. */
const USUAL_AREAS: readonly OptionalArea[] = ["follow-up", "duty"]

/** The usual areas, with those that are in use and what these need. */
export function proposedAreas(inUse: readonly string[]): OptionalArea[] {
  const wanted = OPTIONAL_AREAS.filter((area) => USUAL_AREAS.includes(area) || inUse.includes(area))
  return OPTIONAL_AREAS.filter((area) => wanted.some((other) => other === area || AREA_NEEDS[other] === area))
}

/** These rest on Chinese law, on Chinese official papers or on amounts in yuan. */
const CHINA_ONLY: readonly OptionalArea[] = ["follow-up", "deputies", "logistics", "cars", "veterans", "year"]

export const isAreaAvailable = (area: OptionalArea, office: Pick<OfficeProfile, "country">): boolean =>
  isInChina(office) || !CHINA_ONLY.includes(area)

export const isNounOff = (noun: string, off: AreasOff): boolean =>
  off.some((area) => NOUNS_OF_AREA[area].includes(noun))
