import type { CopyContext, PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { messageOfData } from "@/lib/kernel/sentence"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

const span = (
  stamp: CopyContext["stamp"],
  { startsAt, endsAt }: { startsAt: Date; endsAt: Date },
  of: string,
): string => `${stamp(startsAt, of)} – ${stamp(endsAt, of)}`

export const personalCopy: PersonalCopy = {
  DutyMember: async ({ ids, locale }) => {
    const t = wordsFor(locale, "duty")
    const members = await db().dutyMember.findMany({ where: { participationId: { in: ids } } })
    return members.map(({ role }) => [t("title"), "", messageOfData(t, `roles.${role}`)])
  },
  DutyShift: async ({ ids, locale, stamp }) => {
    const t = wordsFor(locale, "duty")
    const shifts = await db().dutyShift.findMany({ where: { holderId: { in: ids } }, orderBy: { startsAt: "asc" } })
    return shifts.map((shift) => [
      t("title"),
      span(stamp, shift, shift.eventId),
      messageOfData(t, `roles.${shift.role}`),
    ])
  },
  DutyLeave: async ({ ids, locale, stamp }) => {
    const t = wordsFor(locale, "duty")
    const leave = await db().dutyLeave.findMany({ where: { participationId: { in: ids } } })
    return leave.map((away) => [t("title"), span(stamp, away, away.participationId), t("leave")])
  },
}
