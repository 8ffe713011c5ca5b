import type { ReadablePart } from "@/lib/session/itineraries/queries/arrangements"
import { rotaArrangements } from "../rules/arrangements"
import { loadShifts } from "./rota"

/** An invitation names its reader's shifts, which may begin before the first session. Their changes are told by the rota alone. */
export const shiftsInFirstNotice: ReadablePart = {
  noun: "shifts",
  async read({ tx, event, now }) {
    const all = rotaArrangements(await loadShifts(event.id, tx), now)
    return new Map(
      Array.from(all, ([id, own]) => [
        id,
        own.map(({ key, at, sentence }) => ({ key, at, sentence: { ...sentence, key: "mail.inNotice" } })),
      ]),
    )
  },
}
