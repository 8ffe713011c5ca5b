import type { CopyLine, PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { TEXT_FIELDS } from "../schema/veteran"

export const personalCopy: PersonalCopy = {
  async Veteran({ personId, locale }) {
    const veteran = await db().veteran.findUnique({ where: { personId } })
    const t = wordsFor(locale, "veterans")
    return (["bornOn", ...TEXT_FIELDS] as const).flatMap((field): CopyLine[] =>
      veteran?.[field] ? [[t("title"), t(`fields.${field}`), veteran[field]]] : [],
    )
  },

  // Whoever makes the copy may not be named for health remarks, so it only says whom to ask.
  async HealthRemark({ personId, locale }) {
    const t = wordsFor(locale, "veterans")
    const isKept = (await db().healthRemark.count({ where: { personId } })) > 0
    return isKept ? [[t("title"), t("fields.health"), t("health.inCopy")]] : []
  },
}
