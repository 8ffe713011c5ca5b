import type { Arrangement } from "@/lib/core/contracts/arrangement"
import { toMinutes } from "@/lib/kernel/interval"
import { type Arrangements, byPerson } from "@/lib/session/itineraries/rules/arrangements"
import type { Shift } from "../schema"

/** The shifts that are not over, by their holders. People know a shift by its hours, so a moved one is lost and another gained. */
export const shiftArrangements = (shifts: readonly Shift[], now: Date): Arrangements =>
  byPerson(
    shifts
      .filter(({ to }) => to > toMinutes(now))
      .map(({ role, from, to, holderId }): [Arrangement, string[]] => {
        const sentence = { key: "mail.shift", values: { role: { word: `roles.${role}` }, hours: { from, to } } }
        return [{ key: `${role} ${from} ${to}`, at: from, until: to, sentence }, holderId ? [holderId] : []]
      }),
  )
