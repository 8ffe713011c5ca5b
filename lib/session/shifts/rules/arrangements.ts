import type { Arrangement } from "@/lib/core/contracts/arrangement"
import { toMinutes } from "@/lib/kernel/interval"
import { isSame } from "@/lib/kernel/same"
import type { SentenceValue } from "@/lib/kernel/sentence"
import { type Arrangements, byPerson, type Difference } from "@/lib/session/itineraries/rules/arrangements"
import type { Rota } from "../schema"
import { isLive } from "./conflicts"

/** The shifts that people count on, by their holders. There are none before the rota is sent. */
export const rotaArrangements = ({ shifts, isSent }: Rota, now: Date): Arrangements =>
  byPerson(
    shifts
      .filter((shift) => isSent && isLive(shift, toMinutes(now)))
      .map(({ id, post, place, instructions, from, to, holders }): [Arrangement, string[]] => {
        const values = { post, hours: { from, to }, place: place || "none", instructions: instructions || "none" }
        const arrangement = { key: id, at: from, until: to, isRole: true, sentence: { key: "mail.shift", values } }
        return [arrangement, holders.map((holder) => holder.id)]
      }),
  )

function withFormerValues(difference: Difference): Difference {
  const { news, was, sentence } = difference
  if (news !== "changed" || !was) return difference
  const former = (name: string): SentenceValue => {
    const value = was.sentence.values[name] ?? "none"
    return isSame(value, sentence.values[name]) ? "none" : value
  }
  const values = { ...sentence.values, formerHours: former("hours"), formerPlace: former("place") }
  if (values.formerHours === "none" && values.formerPlace === "none") return difference
  return { ...difference, comparison: { key: "mail.changed", values } }
}

/** Adds to each changed shift the sentence that names its former hours and place. */
export const compareShifts = (all: ReadonlyMap<string, readonly Difference[]>): Map<string, Difference[]> =>
  new Map(Array.from(all, ([id, own]) => [id, own.map(withFormerValues)]))
