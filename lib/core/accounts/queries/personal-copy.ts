import type { PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { db } from "@/lib/platform/db"

export const personalCopy: PersonalCopy = {
  User: async ({ personId, t, joined }) => {
    const users = await db().user.findMany({
      where: { personId },
      select: { loginName: true, displayName: true, email: true },
    })
    return users.map((user) => [t("sections.account"), user.loginName, joined(user.displayName, user.email ?? "")])
  },
  PersonalLink: async ({ ids, t, stamp, joined }) => {
    const links = await db().personalLink.findMany({ where: { participationId: { in: ids } } })
    return links.map(({ participationId, createdAt, lastOpenedAt, revokedAt }) => {
      const opened = lastOpenedAt
        ? t("values.opened", { time: stamp(lastOpenedAt, participationId) })
        : t("values.neverOpened")
      return [
        t("sections.links"),
        stamp(createdAt, participationId),
        joined(opened, revokedAt ? t("values.revoked") : ""),
      ]
    })
  },
}
