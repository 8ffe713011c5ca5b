import { z } from "zod"
import type { EventState, Responder } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { accept } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { mealsOf } from "../queries/meals"
import { type MissingSitting, missingSittings } from "../rules/days"
import { sittingTitle } from "../rules/words"

const say = wordsOf("meals")

/** As records of changes store it: only add to it, with defaults. Minutes: `at` of the change, `starts` of the meals that it left lacking. */
const keptLack = z.object({ eventId: z.string(), starts: z.array(z.number()), at: z.number() })

async function lacking(event: EventHead, at: number, tx: Tx, state?: EventState): Promise<MissingSitting[]> {
  const { sittings, context } = await mealsOf(event, tx, state)
  return missingSittings(sittings, context.meetings, event, at)
}

/** A meeting that moves may leave its new day without meals. The kitchen has to agree, so the change only asks for them. */
export const days: Responder = {
  title: () => say((t) => t("title")),
  page: "meals",
  async answer({ event, before, after, now, lastDay }, tx) {
    if (lastDay || (await tx.sitting.count({ where: { eventId: event.id } })) === 0) return { lines: [] }
    const at = toMinutes(now)
    const all = await lacking(event, at, tx, after)
    const known = all.length > 0 ? await lacking(event, at, tx, before) : []
    const missing = all.filter(({ from }) => known.every((other) => other.from !== from))
    if (missing.length === 0) return { lines: [] }
    const words = say((t, locale) =>
      t("onChange.lacksMeals", {
        meals: listed(
          missing.map((sitting) => sittingTitle(sitting, event.zone, locale)),
          locale,
        ),
      }),
    )
    const lack = { eventId: event.id, starts: missing.map(({ from }) => from), at }
    return { lines: [{ key: "days", tone: "warning", words }], apply: async () => accept(lack) }
  },
  async progress(kept, tx) {
    const { eventId, starts, at } = keptLack.parse(kept)
    const access = await eventFor(THE_PROGRAM, eventId, tx)
    if (!access) return []
    const done = (await lacking(access.event, at, tx)).every(({ from }) => !starts.includes(from))
    return [{ key: "days", words: say((t) => t("fit.missing.do")), done }]
  },
}
