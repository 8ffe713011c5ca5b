import type { OnChange } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"

const say = wordsOf("handbook")

export const onChange: OnChange = {
  erratum: {
    title: () => say((t) => t("title")),
    page: "handbook",
    async answer({ event }, tx) {
      const printed = await tx.handbookPrint.count({ where: { eventId: event.id } })
      return { lines: printed > 0 ? [{ key: "slip", words: say((t) => t("onChange")), tone: "warning" }] : [] }
    },
  },
}
