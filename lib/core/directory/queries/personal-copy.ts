import type { CopyLine, PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mergeRecord } from "../schema/merge"

export const personalCopy: PersonalCopy = {
  // It repeats the membership.
  TakenMember: null,
  // It says no more than that somebody else is somebody else.
  DistinctPersons: null,

  async OtherPhone({ personId, locale }) {
    const t = wordsFor(locale, "directory")
    const phones = await db().otherPhone.findMany({ where: { personId }, orderBy: { phone: "asc" } })
    return phones.map(({ phone }): CopyLine => [t("title"), t("person.otherPhone"), phone])
  },

  async PersonMerge({ personId, locale, stamp, joined }) {
    const merges = await db().personMerge.findMany({ where: { keptId: personId }, orderBy: { at: "asc" } })
    return merges.map(({ at, record }): CopyLine => {
      const { name, unit, post, phone, email } = mergeRecord.parse(record).person
      return [wordsFor(locale, "directory")("merge.title"), stamp(at), joined(name, unit, post, phone, email)]
    })
  },

  async StandingLink({ personId, locale, stamp, t }) {
    const links = await db().standingLink.findMany({ where: { personId }, orderBy: { createdAt: "asc" } })
    const title = wordsFor(locale, "directory")("link.title")
    return links.map(
      ({ createdAt, revokedAt }): CopyLine => [title, stamp(createdAt), revokedAt ? t("values.revoked") : ""],
    )
  },
}
