import { z } from "zod"
import type { OnChange, Responder } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept } from "@/lib/kernel/outcome"
import { textIn } from "@/lib/kernel/worded"
import { closeRoom, removeClosure } from "./closures"

const say = wordsOf("bookings")

/** Others are kept out of a lost room, if the actor may close it: its keeper does otherwise. Keeps the id of the closure. */
const closure: Responder = {
  title: () => say((t) => t("onChange.title")),
  async answer({ lostRoom, subject }) {
    if (!lostRoom) return { lines: [] }
    return {
      lines: [{ key: "closure", words: say((t) => t("onChange.closed", { room: subject.name })) }],
      async apply({ actor, now }) {
        const title = textIn(closure.title(), officeLocale())
        const closed = await closeRoom(actor, { ...lostRoom, title, note: "", confirmed: true }, now)
        return accept(closed.ok ? closed.value.id : null)
      },
    }
  },
  async undo({ tx, actor, subject }, kept) {
    const holdId = z.string().nullable().parse(kept)
    if (holdId === null || (await tx.occupancy.count({ where: { id: holdId, cause: "CLOSURE" } })) === 0)
      return accept({ lines: [] })
    const removed = await removeClosure(actor, { holdId })
    const words = say((t) => t("onChange.opened", { room: subject.name }))
    return removed.ok ? accept({ lines: [{ key: "closure", words }] }) : removed
  },
}

export const onChange = { closure } satisfies OnChange
