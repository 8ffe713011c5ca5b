import type { CopyLine, PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { fromMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { busyTimes } from "../schema/busy"

const neighbour = { select: { name: true } }

export const personalCopy: PersonalCopy = {
  NeighbourShare: async ({ personId, locale }) => {
    const t = wordsFor(locale, "neighbours")
    const shares = await db().neighbourShare.findMany({ where: { personId }, select: { neighbour } })
    return shares.map((share): CopyLine => [t("title"), t("copy.sharedWith"), share.neighbour.name])
  },
  NeighbourName: async ({ personId, locale, stamp }) => {
    const t = wordsFor(locale, "neighbours")
    const names = await db().neighbourName.findMany({
      where: { personId },
      include: { feed: { select: { neighbour } } },
    })
    return names.flatMap(({ feed, times }) =>
      busyTimes.parse(times).map(({ from }): CopyLine => [t("title"), stamp(fromMinutes(from)), feed.neighbour.name]),
    )
  },
}
