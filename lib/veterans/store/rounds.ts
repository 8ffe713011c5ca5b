import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { isOutdated } from "@/lib/core/audit/store/overwrites"
import { workingDaysOf } from "@/lib/core/office/queries/settings"
import { type Actor, THE_PROGRAM } from "@/lib/kernel/actor"
import { DAY } from "@/lib/kernel/day-minutes"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { daysBetween } from "@/lib/kernel/when/days"
import { db } from "@/lib/platform/db"
import { roundOf } from "../queries/round"
import { minutesOf } from "../rules/days"
import { closingRefusal } from "../rules/lines"
import { madeOn, nextRound } from "../rules/repeat"
import { MOST_ROUND_DAYS, type oneRoundInput, type Round, type roundInput } from "../schema/round"
import { ROLL_ID } from "../schema/veteran"
import { type OpenRoll, onRoll, onRound, roundSubject } from "./open"

type RoundInput = z.output<typeof roundInput>
type OneRound = z.output<typeof oneRoundInput>

const SETTINGS = [
  "scope",
  "repeat",
  "title",
  "fromDay",
  "untilDay",
  "everyDay",
  "stopMinutes",
  "destination",
  "bring",
] as const

/** The columns of a form. Refusals: round_days_wrong, round_hours_wrong, round_without_place. */
function readForm(input: RoundInput) {
  const days = daysBetween(input.fromDay, input.untilDay) + 1
  const most = input.repeat === "week" ? 7 : input.repeat === "month" ? 31 : MOST_ROUND_DAYS
  if (days < 1 || days > most) return refuse({ code: "round_days_wrong", input: "untilDay", most })
  const startMinute = minutesOf(input.start)
  const endMinute = minutesOf(input.end)
  const isCheckUp = input.kind === "checkUp"
  const fits = isCheckUp
    ? endMinute >= startMinute && endMinute + input.stopMinutes < DAY
    : endMinute >= startMinute + input.stopMinutes
  if (!fits) return refuse({ code: "round_hours_wrong", input: "end" })
  if (isCheckUp && input.destination === "") return refuse({ code: "round_without_place", input: "destination" })
  return accept({ ...pick(input, SETTINGS), startMinute, endMinute })
}

const shown = ({ title, fromDay, untilDay }: Pick<Round, "title" | "fromDay" | "untilDay">) => ({
  title,
  from: fromDay,
  to: untilDay,
})

const createRound = (actor: Actor, input: RoundInput, now: Date) =>
  onRoll<{ roundId: string }>(actor, now, async ({ tx }) => {
    const read = readForm(input)
    if (!read.ok) return read
    if ((await tx.round.count({ where: pick(input, ["title", "fromDay"]) })) > 0)
      return refuse({ code: "round_exists", input: "title" })
    const round = await tx.round.create({ data: { ...read.value, kind: input.kind, rollId: ROLL_ID } })
    await writeAudit(tx, actor, { action: "round.create", subject: roundSubject(round), after: shown(round) })
    return accept({ roundId: round.id })
  })

const changeRound = (actor: Actor, input: RoundInput, now: Date) =>
  onRound<{ roundId: string }>(actor, input.roundId, now, async ({ tx }, { facts: { round }, lines }) => {
    const read = readForm({ ...input, kind: round.kind })
    if (!read.ok) return read
    if (await isOutdated(tx, roundSubject(round), round.revision, input.revision))
      return refuse({ code: "changed_meanwhile" })
    const roundId = round.id
    const { fromDay, untilDay, scope, startMinute } = read.value
    await tx.round.update({ where: { id: roundId }, data: { ...read.value, revision: { increment: 1 } } })
    // Stops on days that the round gives up are planned anew. One that was moved beyond its days by hand stays.
    const formerDays = { gte: round.fromDay, lte: round.untilDay }
    await tx.roundStop.updateMany({
      where: { roundId, result: "", day: formerDays, OR: [{ day: { lt: fromDay } }, { day: { gt: untilDay } }] },
      data: { teamId: null, day: "", minute: null },
    })
    const shift = startMinute - round.startMinute
    await tx.roundStop.updateMany({
      where: { roundId, result: "", minute: { gte: -shift, lt: DAY - shift } },
      data: { minute: { increment: shift } },
    })
    if (scope === "picked" && round.scope !== "picked")
      await tx.roundStop.createMany({
        data: lines.map(({ stop: { personId } }) => ({ roundId, personId })),
        skipDuplicates: true,
      })
    await writeAudit(tx, actor, {
      action: "round.update",
      subject: roundSubject(round),
      before: shown(round),
      after: shown(input),
    })
    return accept({ roundId })
  })

/** Makes a round or changes it. The arrivals at a check-up move with its first. Refusals: as `readForm`, round_exists, changed_meanwhile. */
export const saveRound = (actor: Actor, input: RoundInput, now: Date) =>
  (input.roundId ? changeRound : createRound)(actor, input, now)

/** Deletes a round in which nobody has been visited, and releases its cars. Its wishes stay. Refuses round_has_visits. */
export const deleteRound = (actor: Actor, { roundId }: OneRound, now: Date) =>
  onRound<null>(actor, roundId, now, async ({ tx }, { facts: { round, stops } }) => {
    if (stops.some(({ result }) => result === "visited")) return refuse({ code: "round_has_visits" })
    await tx.round.delete({ where: { id: roundId } })
    await writeAudit(tx, actor, { action: "round.delete", subject: roundSubject(round), before: shown(round) })
    return accept(null)
  })

/** Makes the round that follows, once, with the same teams and the same picked people. */
async function makeNext({ tx, actor, today }: OpenRoll, roundId: string): Promise<void> {
  const row = await tx.round.findFirst({
    where: { id: roundId, followed: false },
    include: { teams: { orderBy: { id: "asc" } }, stops: true },
  })
  const next = row && nextRound(roundOf(row), today, await workingDaysOf(tx))
  if (!row || !next) return
  await tx.round.update({ where: { id: roundId }, data: { followed: true } })
  if ((await tx.round.count({ where: pick(next, ["title", "fromDay"]) })) > 0) return
  const made = await tx.round.create({
    data: { ...pick(row, [...SETTINGS, "rollId", "kind", "startMinute", "endMinute"]), ...next },
  })
  for (const team of row.teams)
    await tx.roundTeam.create({ data: { ...pick(team, ["name", "leaderId", "others", "byCar"]), roundId: made.id } })
  if (row.scope === "picked")
    await tx.roundStop.createMany({ data: row.stops.map(({ personId }) => ({ personId, roundId: made.id })) })
  await writeAudit(tx, actor, { action: "round.create", subject: roundSubject(made), after: shown(made) })
}

/** Closes a round and keeps its roll as it stands. A round that recurs is followed by its next. Refuses as `closingRefusal`. */
export const closeRound = (actor: Actor, { roundId }: OneRound, now: Date) =>
  onRound<null>(actor, roundId, now, async (open, { facts: { round }, lines }) => {
    const { tx } = open
    const refusal = closingRefusal(lines)
    if (refusal) return refuse(refusal)
    await tx.roundStop.updateMany({
      where: { roundId, personId: { in: lines.map(({ stop }) => stop.personId) } },
      data: { counted: true },
    })
    await tx.round.update({ where: { id: roundId }, data: { closedAt: now } })
    await writeAudit(tx, actor, {
      action: "round.close",
      subject: roundSubject(round),
      after: { people: lines.length },
    })
    await makeNext(open, roundId)
    return accept(null)
  })

/** Opens a closed round again. It follows the roll of today. */
export const reopenRound = (actor: Actor, { roundId }: OneRound, now: Date) =>
  onRoll<null>(actor, now, async ({ tx }) => {
    const round = await tx.round.findUnique({ where: { id: roundId } })
    if (!round) return refuse({ code: "no_such_round" })
    if (!round.closedAt) return accept(null)
    await tx.roundStop.updateMany({ where: { roundId }, data: { counted: false } })
    await tx.round.update({ where: { id: roundId }, data: { closedAt: null } })
    await writeAudit(tx, actor, { action: "round.reopen", subject: roundSubject(round) })
    return accept(null)
  })

/**
 * Makes the recurring rounds that are due although the one before is not closed. The requests for cars then also follow what was
 * changed outside these pages: a member removed in the directory, or a person erased.
 */
export async function keepRounds(now: Date): Promise<Outcome<null>> {
  if ((await db().round.count()) === 0) return accept(null)
  return onRoll<null>(THE_PROGRAM, now, async (open) => {
    const begun = await open.tx.round.findMany({
      where: { followed: false, repeat: { not: "none" }, fromDay: { lte: open.today } },
    })
    const works = await workingDaysOf(open.tx)
    for (const row of begun) {
      const next = nextRound(roundOf(row), open.today, works)
      if (next && madeOn(next) <= open.today) await makeNext(open, row.id)
    }
    return accept(null)
  })
}
