import { wordsOf } from "@/lib/core/contracts/words"
import { visibleEvents } from "@/lib/core/events/queries/list"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import { dayOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { askFirst } from "@/lib/platform/editing"

const say = wordsOf("directory")

type Leaving = { readonly personId: string; readonly name: string; readonly untilDay: string }

/** Has a form say first which running or coming events of a congress list a deputy beyond their last day. Those of others are only counted. */
export async function askAboutLeaving(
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
