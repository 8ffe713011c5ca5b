import type { Erasure } from "@/lib/core/contracts/erasure"
import { openAnswer, sealAnswer } from "./kept-answers"

/** The answers that are kept for repeated requests lose the person. Their keys stay, so nothing is done twice. */
export const erasure: Erasure = {
  erasing: async (tx, _, { without }) => {
    for (const { tokenId, key, answer: sealed } of await tx.apiCall.findMany()) {
      const answer = openAnswer(sealed)
      if (!answer?.body) continue
      const body: unknown = JSON.parse(answer.body)
      const changed = without(body)
      if (changed === body) continue
      const data = { answer: sealAnswer({ ...answer, body: JSON.stringify(changed) }) }
      await tx.apiCall.updateMany({ where: { tokenId, key }, data })
    }
  },
}
