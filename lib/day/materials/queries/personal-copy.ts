import type { CopyLine, PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { copyNumberText } from "../rules/copies"
import { labelOf } from "../rules/words"

const material = { select: { title: true, number: true, eventId: true } } as const

export const personalCopy: PersonalCopy = {
  // The office makes this copy too, and must not read the notes. Their writer has them on the page of the papers.
  MaterialNote: null,
  MaterialPerson: async ({ ids, locale }) => {
    const t = wordsFor(locale, "materials")
    const roles = await db().materialPerson.findMany({ where: { participationId: { in: ids } }, include: { material } })
    return roles.map((row) => [t("title"), labelOf(row.material), t(row.role === "reader" ? "readers" : "collectors")])
  },
  MaterialCopy: async ({ ids, locale, stamp, joined }) => {
    const t = wordsFor(locale, "materials")
    const copies = await db().materialCopy.findMany({ where: { holderId: { in: ids } }, include: { material } })
    const plain = await db().materialVersion.findMany({ where: { holderIds: { hasSome: ids } }, include: { material } })
    return [
      ...copies.map(({ material: paper, number, outAt, backAt, signedReason }): CopyLine => {
        const times = [outAt, backAt].flatMap((at) => (at ? stamp(at, paper.eventId) : [])).join(" – ")
        return [t("title"), labelOf(paper), joined(copyNumberText(number), times, signedReason)]
      }),
      ...plain.map((row): CopyLine => [t("title"), labelOf(row.material), t("versionOf", { number: row.number })]),
    ]
  },
}
