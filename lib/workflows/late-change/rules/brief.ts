import { isOfPlace, type WhatHappened } from "../schema"
import type { ChangeLines, Several } from "../schema/lines"

const MOST_PEOPLE = 2

/** Whether a change touches so few people that it is confirmed in a sentence. Where seats change, only their people count. */
export function isBriefChange(what: WhatHappened["what"], lines: ChangeLines & { told: Several }): boolean {
  const seated = new Set(lines.seats.flatMap(({ cards }) => cards.map(({ participationId }) => participationId)))
  return !isOfPlace(what) && (seated.size || lines.told.count) <= MOST_PEOPLE
}
