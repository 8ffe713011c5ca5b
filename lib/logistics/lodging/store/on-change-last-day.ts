import { z } from "zod"
import type { AnswerLine, Responder, Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed, withRemark } from "@/lib/kernel/listed"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { shortIsoDay } from "@/lib/kernel/zoned"
import { lodgingOf } from "../queries/lodging"
import { type Misfit, misfitsOfLastDay } from "../rules/misfits"
import { followInSameRooms } from "../rules/same-rooms"
import { lacking, situationOf, tonightOf } from "../rules/situation"
import { roomNamer } from "../rules/words"
import { writeFitted } from "./fit-nights"
import { followNeeds } from "./needs"
import { openLodging } from "./open"

const say = wordsOf("lodging")

/** A row of needs that the change has written. `was` null: it has added the row. `is`: the new day of departure. */
const changedNeed = z.object({
  id: z.string(),
  was: z.object({ arrivesOn: z.string(), leavesOn: z.string() }).nullable(),
  is: z.string().nullable(),
})
/** As records of changes store it: only add to it, with defaults. `endsOn`: the old last day. */
const keptNeeds = z.object({ endsOn: z.string(), groups: z.array(changedNeed), people: z.array(changedNeed) })

type NeedRow = { readonly id: string; readonly arrivesOn: string | null; readonly leavesOn: string | null }

async function loadNeedRows({ tx, event }: Writing): Promise<Record<"groups" | "people", NeedRow[]>> {
  const people = await tx.bedNeed.findMany({ where: { participation: { eventId: event.id } } })
  return {
    groups: await tx.groupBedNeed.findMany({ where: { eventId: event.id } }),
    people: people.map((need) => ({ ...need, id: need.participationId })),
  }
}

function changedRows(before: readonly NeedRow[], after: readonly NeedRow[]): z.output<typeof changedNeed>[] {
  const old = new Map(before.map((row) => [row.id, row]))
  return after
    .filter(({ id, leavesOn }) => old.get(id)?.leavesOn !== leavesOn)
    .map(({ id, leavesOn: is }) => {
      const { arrivesOn = null, leavesOn = null } = old.get(id) ?? {}
      return { id, is, was: arrivesOn && leavesOn ? { arrivesOn, leavesOn } : null }
    })
}

async function writeDepartures(
  writing: Writing,
  endsOn: string,
  misfits: readonly Misfit[],
): Promise<Outcome<z.output<typeof keptNeeds>>> {
  const { event } = writing
  // Needs are derived from the event's days, so the old ones are read with the old last day.
  const open = await openLodging({ ...writing, event: { ...event, endsOn } })
  const before = await loadNeedRows(writing)
  const written = await writeFitted({ ...open, event }, misfits)
  if (!written.ok) return written
  const { groups, people } = await loadNeedRows(writing)
  return accept({ endsOn, groups: changedRows(before.groups, groups), people: changedRows(before.people, people) })
}

/** Stays that end with the event follow its last day, in the same room. */
export const departures: Responder = {
  title: () => say((t) => t("title")),
  page: "lodging",
  async answer({ event, lastDay = event.endsOn, before, now, chosen }, tx) {
    const lodging = await lodgingOf(event, tx, before)
    const situation = situationOf(lodging, before.participants, tonightOf(now, event.zone))
    const all = misfitsOfLastDay(situation, event.endsOn, lastDay)
    const hasNights = ({ nights }: Misfit): boolean => nights.arrivesOn < nights.leavesOn
    const isTicked = (day: string): boolean => chosen(`leaves ${day}`) !== ""
    const fitted = all.filter((misfit) => hasNights(misfit) && isTicked(misfit.nights.leavesOn))
    const wishes = fitted.map(({ lodger, nights }) => ({
      ...lodger,
      wanted: lodger.wanted && { ...lodger.wanted, ...nights },
    }))
    const changes = followInSameRooms(wishes, situation, lodging.stays)
    const lines = Array.from(
      groupedBy(all.filter(hasNights), ({ nights }) => nights.leavesOn),
      ([day, { length: count }]): AnswerLine => ({
        key: `leaves ${day}`,
        ticked: isTicked(day),
        words: say((t, locale) => t("change.leaves", { count, day: shortIsoDay(day, locale) })),
      }),
    )
    const roomName = roomNamer(lodging)
    const warn = (key: "roomNotFree" | "arrivesAfter", misfits: readonly Misfit[]): void => {
      if (misfits.length === 0) return
      const words = say((t, locale) => {
        const names = misfits.map(({ lodger: { person, stay } }) =>
          stay ? withRemark(person.name, roomName(stay.roomId), locale) : person.name,
        )
        return t(`change.${key}`, { names: listed(names, locale) })
      })
      lines.push({ key, tone: "warning", words })
    }
    warn(
      "roomNotFree",
      fitted.filter(({ lodger }) => lodger.stay && !changes.has(lodger.person.id)),
    )
    warn(
      "arrivesAfter",
      all.filter((misfit) => !hasNights(misfit)),
    )
    if (fitted.length === 0) return { lines }
    return {
      lines: [...lines, { key: "hotel", words: say((t) => t("change.tellHotel")) }],
      affectedIds: [...changes.keys()],
      apply: (applying) => writeDepartures(applying, event.endsOn, fitted),
    }
  },
  async undo(undoing, kept) {
    if (kept === null) return accept({ lines: [] })
    const { endsOn, groups, people } = keptNeeds.parse(kept)
    const { tx } = undoing
    const open = { ...(await openLodging(undoing)), event: { ...undoing.event, endsOn } }
    // A departure that has been entered anew since stays as it is.
    for (const { id, was, is } of groups)
      if (was && is) await tx.groupBedNeed.updateMany({ where: { id, leavesOn: is }, data: was })
    for (const { id, was, is } of people) {
      const where = { participationId: id, leavesOn: is }
      await (was ? tx.bedNeed.updateMany({ where, data: was }) : tx.bedNeed.deleteMany({ where }))
    }
    const followed = await followNeeds(open)
    if (!followed.ok) return followed
    const isShort = lacking((await openLodging(open)).situation).some(
      ({ person }) => !open.situation.lodgers.get(person.id)?.lack,
    )
    const line: AnswerLine = isShort
      ? { key: "back", tone: "warning", words: say((t) => t("change.notBack")) }
      : { key: "back", words: say((t) => t("change.back")) }
    return accept({ lines: [line] })
  },
}
