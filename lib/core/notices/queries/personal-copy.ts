import type { PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { db } from "@/lib/platform/db"

export const personalCopy: PersonalCopy = {
  NoticeRecipient: async ({ ids, t, stamp, joined }) => {
    const received = await db().noticeRecipient.findMany({
      where: { participationId: { in: ids } },
      include: { notice: { select: { title: true, createdAt: true } } },
    })
    return received.map(({ notice, readAt, participationId }) => {
      const read = readAt ? t("values.read", { time: stamp(readAt, participationId) }) : ""
      return [t("sections.notices"), stamp(notice.createdAt, participationId), joined(notice.title, read)]
    })
  },
}
