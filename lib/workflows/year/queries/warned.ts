import { holdsOn, sittingOn } from "@/lib/core/directory/queries/bodies"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { keptBodies } from "@/lib/core/people/queries/joinable"
import type { Actor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { escapeLike } from "@/lib/platform/like"
import { outsideHolds } from "@/lib/schedule/conflicts/queries/outside"
import { type Leader, plannedTime, type Warning, warningsOf } from "../rules/warnings"
import type { StandingLine } from "../schema"
import { noticeDaysByBody } from "./bodies"

export type WarnedLine = StandingLine & { readonly warnings: readonly Warning[] }

/** The members of the 主任会议, and whoever chairs another body. */
async function leadersFor(actor: Actor, today: string): Promise<Leader[]> {
  const member = { body: sittingOn(today), ...holdsOn(today) }
  const chairs = ["主任", "主席", "秘书长"].map((role) => ({ role: { contains: escapeLike(role) } }))
  const leads = { AND: [member, { OR: [{ body: { kind: "chairpersons" } }, ...chairs] }] }
  const [rows, kept] = await Promise.all([
    db().bodyMember.findMany({
      where: { ...member, person: { memberships: { some: leads } } },
      select: { personId: true, bodyId: true, person: { select: { name: true } } },
      orderBy: [{ rank: { sort: "asc", nulls: "last" } }, { id: "asc" }],
    }),
    db().body.findMany({ where: keptBodies(actor), select: { id: true } }),
  ])
  return [...groupedBy(rows, ({ personId }) => personId)].map(([personId, places]) => ({
    personId,
    name: places.find(({ bodyId }) => kept.some(({ id }) => id === bodyId))?.person.name ?? "",
    bodyIds: places.map(({ bodyId }) => bodyId),
  }))
}

/** The lines with what speaks against each. What takes a leader's time is never named. */
export async function withWarnings(actor: Actor, lines: readonly StandingLine[], now: Date): Promise<WarnedLine[]> {
  const { zone, ownDays } = await officeSettingsOf()
  const today = dayOf(now, zone)
  const times = lines.flatMap((line) => plannedTime(line, zone) ?? []).filter(({ to }) => to > toMinutes(now))
  const leaders = times.length > 0 ? await leadersFor(actor, today) : []
  const busy = []
  for (const within of leaders.length > 0 ? times : [])
    for (const { subjectId: personId, from, to } of await outsideHolds(db(), {
      eventId: "",
      within,
      rooms: [],
      participants: leaders,
    }))
      busy.push({ personId, from, to })
  const around = { today, zone, ownDays, leaders, busy, noticeDays: await noticeDaysByBody() }
  return lines.map((line) => ({ ...line, warnings: warningsOf(line, lines, around) }))
}
