import type { LeftLine, LeftWork } from "@/lib/core/contracts/left-work"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

/** The roll when no other keeper is left, the leaver's teams in open rounds, and their open wishes. No line names a veteran. */
export const leftWork: LeftWork = async ({ userId, personId, locale }) => {
  const t = wordsFor(locale, "veterans")
  const line = (id: string, title: string, href: string): LeftLine => ({ id, kind: t("title"), title, href })
  const body = { keepers: { some: { userId }, none: { user: { disabledAt: null } } } }
  const rolls = await db().veteranRoll.findMany({ where: { body } })
  const lines = rolls.map(({ id, bodyId }) => line(id, t("paper.roll"), `/directory/bodies/${bodyId}/settings`))
  if (personId === null) return lines
  const teams = await db().roundTeam.findMany({
    where: { leaderId: personId, round: { closedAt: null } },
    include: { round: { select: { title: true } } },
    orderBy: [{ round: { fromDay: "asc" } }, { name: "asc" }],
  })
  for (const { id, name, roundId, round } of teams)
    lines.push(line(id, `${name} · ${round.title}`, `/veterans/rounds/${roundId}`))
  const count = await db().veteranWish.count({ where: { task: { status: { not: "DONE" }, owner: { personId } } } })
  if (count > 0) lines.push(line("wishes", t("leftWishes", { count }), "/veterans/wishes"))
  return lines
}
