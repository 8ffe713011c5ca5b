import type { LeftWork } from "@/lib/core/contracts/left-work"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

/** The roll, when the leaver kept it and no other keeper is left. */
export const leftWork: LeftWork = async ({ userId, locale }) => {
  const body = { keepers: { some: { userId }, none: { user: { disabledAt: null } } } }
  const rolls = await db().veteranRoll.findMany({ where: { body } })
  const t = wordsFor(locale, "veterans")
  return rolls.map(({ id, bodyId }) => ({
    id,
    kind: t("title"),
    title: t("paper.roll"),
    href: `/directory/bodies/${bodyId}/settings`,
  }))
}
