import type { CopyLine, PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { keptTexts } from "@/lib/core/imports/rules/kept"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

const item = { select: { title: true } }

export const personalCopy: PersonalCopy = {
  async FollowUpItem({ personId, locale, joined }) {
    const t = wordsFor(locale, "followUp")
    const items = await db().followUpItem.findMany({ where: { OR: [{ ownerId: personId }, { askerId: personId }] } })
    return items.map((row): CopyLine => {
      const kept = keptTexts(keptColumns.parse(row.keptColumns))
      return [t("word"), row.title, row.ownerId === personId ? joined(t("fields.owner"), ...kept) : t("fields.asker")]
    })
  },

  async FollowUpHelper({ personId, locale }) {
    const t = wordsFor(locale, "followUp")
    const helping = await db().followUpHelper.findMany({ where: { personId, untilOn: null }, select: { item } })
    return helping.map((helper): CopyLine => [t("word"), helper.item.title, t("fields.helpers")])
  },

  async FollowUpStep({ personId, locale, joined }) {
    const t = wordsFor(locale, "followUp")
    const steps = await db().followUpStep.findMany({
      where: { byPersonId: personId, text: { not: "" } },
      include: { item },
    })
    return steps.map((step): CopyLine => [t("word"), step.item.title, joined(step.day, step.text)])
  },
}
