import { wordsOf } from "@/lib/core/contracts/words"
import { visibleEvents } from "@/lib/core/events/queries/list"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { keptBodies } from "@/lib/core/people/queries/joinable"
import type { Actor } from "@/lib/kernel/actor"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { askFirst } from "@/lib/platform/editing"
import { holdsOn, sittingOn } from "../queries/bodies"
import type { BodyHead, BodyKind } from "../schema/body"

const say = wordsOf("directory")

type Leaving = { readonly personId: string; readonly name: string; readonly untilDay: string }

/** The bodies to which only members of this kind of body belong. */
const RESTING_ON: Partial<Record<BodyKind, BodyKind[]>> = {
  congress: ["standing", "chairpersons", "committee"],
  standing: ["chairpersons"],
}

/** Has a form say first what goes on after a member's last day. */
export async function askAboutLeaving(tx: Tx, actor: Actor, body: BodyHead, leaving: Leaving): Promise<void> {
  const { personId, name, untilDay } = leaving
  const staying = await tx.bodyMember.findMany({
    where: {
      personId,
      body: { ...keptBodies(actor), ...sittingOn(dayAfter(untilDay, 1)), kind: { in: RESTING_ON[body.kind] ?? [] } },
      ...holdsOn(dayAfter(untilDay, 1)),
    },
    select: { body: { select: { name: true } } },
    orderBy: { bodyId: "asc" },
  })
  const lines = staying.map((other) => say((t) => t("leaving.body", { name, body: other.body.name })))
  if (lines.length > 0) askFirst(tx, [{ title: say((t) => t("leaving.bodies")), lines }], "remains")
  await askAboutEvents(tx, actor, body.id, leaving)
}

/** The running or coming events of a congress that list a deputy beyond their last day. Those of others are only counted. */
async function askAboutEvents(
  tx: Tx,
  actor: Actor,
  bodyId: string,
  { personId, name, untilDay }: Leaving,
): Promise<void> {
  const { zone } = await officeSettingsOf(tx)
  const where = {
    body: { id: bodyId, kind: "congress" },
    archivedAt: null,
    endsOn: { gt: untilDay, gte: dayOf(clock.now(), zone) },
    participations: { some: { personId, category: "DEPUTY" } },
  } as const
  const all = await tx.event.count({ where })
  if (all === 0) return
  const own = await tx.event.findMany({
    where: { AND: [where, visibleEvents(actor)] },
    select: { shortTitle: true },
    orderBy: [{ startsOn: "asc" }, { id: "asc" }],
  })
  const lines = [
    ...own.map(({ shortTitle }) => say((t) => t("leaving.event", { name, event: shortTitle }))),
    ...(all > own.length ? [say((t) => t("leaving.others", { name, count: all - own.length }))] : []),
    say((t) => t("leaving.next")),
  ]
  askFirst(tx, [{ title: say((t) => t("leaving.title")), lines }], "remains")
}
