import type { PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { yuanText } from "@/lib/kernel/money"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { entriesOf } from "./entries"

export const personalCopy: PersonalCopy = {
  CarEntry: async ({ personId, locale, joined }) => {
    const t = wordsFor(locale, "carAccounts")
    return (await entriesOf(db(), { personId })).map(({ kind, day, fen, note }) => [
      t("statement.costs"),
      day,
      joined(t(`entryKinds.${kind}`), t("yuan", { yuan: yuanText(fen, locale) }), note),
    ])
  },
}
