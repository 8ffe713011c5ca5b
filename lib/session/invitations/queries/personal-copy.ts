import type { PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { db } from "@/lib/platform/db"

export const personalCopy: PersonalCopy = {
  Invitation: async ({ ids, t, joined }) => {
    const invitations = await db().invitation.findMany({ where: { participationId: { in: ids } } })
    const meetings = await db().meeting.findMany({
      where: { id: { in: invitations.map(({ meetingId }) => meetingId) } },
      select: { id: true, title: true },
    })
    return invitations.map(({ meetingId, email, cancelled }) => {
      const title = meetings.find(({ id }) => id === meetingId)?.title ?? ""
      return [t("sections.invitations"), email, joined(title, cancelled ? t("values.cancelled") : "")]
    })
  },
  UnusedReply: async ({ ids, t }) =>
    (await db().unusedReply.findMany({ where: { participationId: { in: ids } } })).map(({ email, comment }) => [
      t("sections.invitations"),
      email,
      comment,
    ]),
}
