import type { PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { keptTexts } from "@/lib/core/imports/rules/kept"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import { messageOfData } from "@/lib/kernel/sentence"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { replyText } from "../rules/replies"
import { callResult, unitReply } from "../schema"

export const personalCopy: PersonalCopy = {
  UnitAgent: async ({ ids, locale }) => {
    const t = wordsFor(locale, "unitReceipts")
    const agents = await db().unitAgent.findMany({ where: { participationId: { in: ids } } })
    return agents.map(({ role, unit }) => [t("title"), messageOfData(t, `roles.${role}`), unit])
  },
  UnitReply: async ({ ids, locale, stamp }) => {
    const t = wordsFor(locale, "unitReceipts")
    const replies = await db().unitReply.findMany({ where: { participationId: { in: ids } } })
    return replies.map(({ participationId, at, content, keptColumns: kept }) => [
      t("title"),
      stamp(at, participationId),
      [replyText(unitReply.parse(content), t), ...keptTexts(keptColumns.parse(kept))].join(" · "),
    ])
  },
  PhoneCall: async ({ ids, locale, stamp }) => {
    const t = wordsFor(locale, "unitReceipts")
    const calls = await db().phoneCall.findMany({
      where: { recipient: { participationId: { in: ids } }, result: { not: "calling" } },
      include: { recipient: { select: { participationId: true } } },
    })
    return calls.map(({ recipient, at, result, note }) => [
      t("calls.title"),
      stamp(at, recipient.participationId),
      `${t(`calls.results.${callResult.parse(result)}`)} ${note}`,
    ])
  },
}
