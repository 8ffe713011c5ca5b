import { z } from "zod"
import type { EventState, Responder } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { enumerated } from "@/lib/kernel/listed"
import { accept } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { lodgingOf } from "../queries/lodging"
import { fittingOf, type Misfit, misfitsOf } from "../rules/misfits"
import { situationOf, tonightOf } from "../rules/situation"

const say = wordsOf("lodging")
const NAMED = 5

/** As records of changes store it: only add to it, with defaults. `at`: the minute of the change. */
const keptMove = z.object({ eventId: z.string(), meetingIds: z.array(z.string()), at: z.number() })

/** The guests whose stay does not hold the day of one of the moved meetings. */
async function outsideStay(
  event: EventHead,
  { meetingIds, at }: z.output<typeof keptMove>,
  meetings: EventState["meetings"],
  tx: Tx,
): Promise<Misfit[]> {
  const lodging = await lodgingOf(event, tx)
  const situation = situationOf(lodging, lodging.participants, tonightOf(fromMinutes(at), event.zone))
  const { missing } = misfitsOf(situation, event, { ...lodging, meetings }, at)
  return missing.filter((misfit) => misfit.meetings.some(({ id }) => meetingIds.includes(id)))
}

/** A meeting that moves to a day beyond its people's stay needs more nights. The hotel has to agree, so the change only asks for them. */
export const nights: Responder = {
  title: () => say((t) => t("title")),
  page: "lodging",
  async answer({ event, moved, before, after, now, lastDay }, tx) {
    if (lastDay || (await tx.hotel.count({ where: { eventId: event.id } })) === 0) return { lines: [] }
    const dayIn = ({ from }: { from: number | null }): string =>
      from === null ? "" : dayOf(fromMinutes(from), event.zone)
    const days = new Map(before.meetings.map((meeting) => [meeting.id, dayIn(meeting)]))
    const toOtherDay = moved.filter((meeting) => dayIn(meeting) !== days.get(meeting.id))
    const move = { eventId: event.id, meetingIds: toOtherDay.map(({ id }) => id), at: toMinutes(now) }
    const misfits = await outsideStay(event, move, after.meetings, tx)
    const names = enumerated(misfits.slice(0, NAMED).map(({ lodger }) => lodger.person.name))
    const words = say((t) =>
      t("change.lacksNights", { ...fittingOf(misfits), names, more: String(misfits.length > NAMED) }),
    )
    return {
      lines: misfits.length > 0 ? [{ key: "nights", tone: "warning", words }] : [],
      apply: async () => accept(move),
    }
  },
  async progress(kept, tx) {
    const move = keptMove.parse(kept)
    const access = await eventFor(THE_PROGRAM, move.eventId, tx)
    if (!access) return []
    const misfits = await outsideStay(access.event, move, await meetingPlansOf(move.eventId, tx), tx)
    return [{ key: "nights", words: say((t) => t("fit.missing.do")), done: misfits.length === 0 }]
  },
}
