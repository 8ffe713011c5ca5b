import type { PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { listed } from "@/lib/kernel/listed"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { channelOrder } from "../schema"

export const personalCopy: PersonalCopy = {
  ChannelChoice: async ({ ids, locale }) => {
    const t = wordsFor(locale, "channels")
    const choices = await db().channelChoice.findMany({ where: { participationId: { in: ids } } })
    return choices.map(({ channels }) => {
      const kinds = channelOrder.parse(channels).map((kind) => t(`kinds.${kind}`))
      return [t("own"), "", listed(kinds, locale)]
    })
  },
}
