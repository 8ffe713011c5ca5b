import type { Arrangement } from "@/lib/core/contracts/arrangement"
import { toMinutes } from "@/lib/kernel/interval"
import { isSame } from "@/lib/kernel/same"
import type { Sentence, SentenceValue } from "@/lib/kernel/sentence"
import { type Arrangements, byPerson } from "@/lib/session/itineraries/rules/arrangements"
import type { Rota, RotaShift } from "../schema"
import { isLive } from "./conflicts"

export function shiftArrangement({ id, post, place, instructions, from, to }: RotaShift): Arrangement {
  const values = { post, hours: { from, to }, place: place || "none", instructions: instructions || "none" }
  return { key: id, at: from, until: to, isRole: true, sentence: { key: "mail.shift", values } }
}

/** The shifts that people count on, by their holders. There are none before the rota is sent. */
export const rotaArrangements = ({ shifts, isSent }: Rota, now: Date): Arrangements =>
  byPerson(
    shifts
      .filter((shift) => isSent && isLive(shift, toMinutes(now)))
      .map((shift) => [shiftArrangement(shift), shift.holders.map(({ id }) => id)] as const),
  )

/** The sentence that names a changed shift's former hours and place, if either has changed. */
export function compareShifts(was: Sentence, is: Sentence): Sentence | undefined {
  const former = (name: string): SentenceValue => {
    const value = was.values[name] ?? "none"
    return isSame(value, is.values[name]) ? "none" : value
  }
  const values = { ...is.values, formerHours: former("hours"), formerPlace: former("place") }
  return values.formerHours === "none" && values.formerPlace === "none" ? undefined : { key: "mail.changed", values }
}
