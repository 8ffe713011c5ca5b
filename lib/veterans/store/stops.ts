import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import type { RoundPageData } from "../queries/round"
import { areaOf } from "../rules/address"
import { cardsOf } from "../rules/cards"
import { likelyDayOf, minutesOf } from "../rules/days"
import type { RoundLine } from "../rules/lines"
import { reportedWith } from "../rules/phone"
import { isOnRoll } from "../rules/roll"
import { moveStop, shareOut, unplanned } from "../rules/share-out"
import type { arrangeStopInput, markStopInput, Placement, pickPeopleInput, shareOutInput } from "../schema/round"
import { type OpenRoll, onRound, roundSubject } from "./open"
import { syncRides } from "./rides"
import { setDown, undoSetDown } from "./set-down"

/** Writes a change of the plan. */
export async function replan(tx: Tx, { facts }: RoundPageData, changed: readonly Placement[]): Promise<void> {
  const roundId = facts.round.id
  await tx.roundStop.createMany({ data: changed.map(({ personId }) => ({ roundId, personId })), skipDuplicates: true })
  await tx.$executeRaw`
    UPDATE "RoundStop" stop SET ("teamId", day, position, minute, result) = (given."teamId", given.day, given.position, given.minute, given.result),
      "ownWay" = stop."ownWay" AND given.day = stop.day,
      "ownLeg" = CASE WHEN given.day = stop.day THEN stop."ownLeg" ELSE '' END,
      "backMinute" = CASE WHEN (given.day, given.minute) = (stop.day, stop.minute) THEN stop."backMinute" END,
      "visitedOn" = CASE WHEN given.day IN (stop.day, '') THEN stop."visitedOn" ELSE '' END,
      note = CASE WHEN given.result = stop.result THEN stop.note ELSE '' END,
      "resultBy" = CASE WHEN given.result = stop.result THEN stop."resultBy" ELSE '' END
    FROM jsonb_populate_recordset(NULL::"RoundStop", ${JSON.stringify(changed)}::jsonb) given
    WHERE stop."roundId" = ${roundId} AND stop."personId" = given."personId"`
}

/** Refusals: veteran_dead, not_in_round. */
export function lineOf({ facts, lines }: RoundPageData, personId: string): Outcome<RoundLine> {
  const line = lines.find(({ stop }) => stop.personId === personId)
  const { name = "", diedOn } = facts.veterans.find((veteran) => veteran.personId === personId) ?? {}
  return line ? accept(line) : diedOn ? refuse({ code: "veteran_dead", name }) : refuse({ code: "not_in_round" })
}

/** Shares the stops among teams and days. Refusals: round_without_teams, round_days_over, round_days_off, nothing_to_share_out, round_without_time. */
export const shareOutRound = (actor: Actor, { roundId, anew }: z.output<typeof shareOutInput>, now: Date) =>
  onRound<null>(actor, roundId, now, async ({ tx }, pageData) => {
    const { facts, lines, days } = pageData
    if (!facts.teams.some(({ leader }) => leader)) return refuse({ code: "round_without_teams" })
    if (days.length === 0)
      return refuse({ code: facts.round.untilDay < facts.today ? "round_days_over" : "round_days_off" })
    const changed = shareOut(facts, lines, days, anew)
    if (changed.length === 0)
      return lines.some(({ why }) => why === "unplanned")
        ? refuse({ code: "round_without_time" })
        : refuse({ code: "nothing_to_share_out" })
    await replan(tx, pageData, changed)
    await writeAudit(tx, actor, {
      action: "round.share_out",
      subject: roundSubject(facts.round),
      after: { people: changed.length },
    })
    return accept(null)
  })

/**
 * Moves one stop to a team, a day, a place in the order or another address, or out of the plan. Somebody who had declined is expected
 * again. Refusals: as `lineOf`, no_such_team, stop_day_wrong, stop_time_missing, and those of the request for its car.
 */
export const arrangeStop = (actor: Actor, input: z.output<typeof arrangeStopInput>, now: Date) =>
  onRound<null>(actor, input.roundId, now, async ({ tx, today }, pageData) => {
    const { roundId, personId, teamId, day, number, time, address } = input
    const { round, teams, places } = pageData.facts
    const found = lineOf(pageData, personId)
    if (!found.ok) return found
    const { veteran, stop, ride } = found.value
    const team = teams.find(({ id }) => id === teamId)
    if (teamId && !team) return refuse({ code: "no_such_team" })
    if (team && (day === "" || (day < today && stop.result !== "visited")))
      return refuse({ code: "stop_day_wrong", input: "day" })
    const isCheckUp = round.kind === "checkUp"
    if (team && isCheckUp && time === "") return refuse({ code: "stop_time_missing", input: "time" })
    const line = address ? { ...found.value, address, area: areaOf(address, "", places) } : found.value
    const move = { teamId, day, number, minute: isCheckUp && time ? minutesOf(time) : null }
    await replan(tx, pageData, team ? moveStop(pageData.facts, pageData.lines, line, move) : [unplanned(line)])
    // Where the dispatcher has declined the request, arranging the stop asks again.
    await tx.roundStop.updateMany({
      where: { roundId, personId },
      data: {
        address,
        asked: ride || stop.day === "" || (stop.result === "visited" && !stop.carAsked) ? undefined : "again",
      },
    })
    await writeAudit(tx, actor, {
      action: "round.arrange",
      subject: roundSubject(round),
      before: { group: found.value.team?.name ?? "", time: stop.day },
      after: {
        name: veteran.name,
        group: team?.name ?? "",
        time: team ? day : "",
        _part: veteran.personId,
        _unlisted: true,
      },
    })
    const refusal = (await syncRides(tx, actor, now)).get(personId)
    return refusal ? refuse(refusal) : accept(null)
  })

const RESULT_ACTIONS = {
  "": "round.result_undo",
  visited: "round.visited",
  declined: "round.declined",
  notMet: "round.not_met",
} as const

/** Writes what came of a stop, or takes that back. Refusals: as `lineOf`; stop_changed when somebody else has reported otherwise; time_in_future. */
export async function writeResult(
  open: OpenRoll,
  pageData: RoundPageData,
  { personId, result, was, note, day }: Omit<z.output<typeof markStopInput>, "roundId">,
): Promise<Outcome<null>> {
  const { tx, actor } = open
  const line = lineOf(pageData, personId)
  if (!line.ok) return line
  const { veteran, stop, way } = line.value
  if (stop.result !== was && stop.result !== result) return refuse({ code: "stop_changed", name: veteran.name })
  const visitedOn = result === "visited" ? day || likelyDayOf(stop, open.today) : ""
  if (visitedOn > open.today) return refuse({ code: "time_in_future", input: "day" })
  const isSame = stop.note === note && (!day || stop.visitedOn === visitedOn)
  if (stop.result === result && (stop.result !== was || isSame)) return accept(null)
  const key = { roundId: pageData.facts.round.id, personId }
  const data = { result, visitedOn, note: result === "" ? "" : note, resultBy: result === "" ? "" : actor.name }
  await tx.roundStop.upsert({ where: { roundId_personId: key }, create: { ...key, ...data }, update: data })
  if (result === "visited") await setDown(open, line.value)
  else if (stop.result === "visited" && way?.back !== "over") await undoSetDown(open, line.value)
  await writeAudit(tx, actor, {
    action: RESULT_ACTIONS[result],
    subject: roundSubject(pageData.facts.round),
    after: { name: veteran.name },
  })
  return accept(null)
}

/** A visit, or finding nobody at home, counts for the others at that door too. Declining, and taking a result back, is for one person. */
export const markStop = (actor: Actor, input: z.output<typeof markStopInput>, now: Date) =>
  onRound<null>(actor, input.roundId, now, async (open, pageData) => {
    const written = await writeResult(open, pageData, input)
    if (!written.ok) return written
    const { facts, lines } = pageData
    const teamId = lines.find(({ stop }) => stop.personId === input.personId)?.stop.teamId
    const cards = teamId ? cardsOf(facts, lines, teamId) : []
    const card = cards.find(({ personId }) => personId === input.personId)
    for (const { personId, result: was } of card ? reportedWith(card, cards, input.result) : []) {
      const also = await writeResult(open, pageData, { ...input, personId, was, note: "" })
      if (!also.ok) return also
    }
    return written
  })

/** Says whom a round of picked people is for. Somebody of whom a result has been reported stays. Refuses no_such_veteran. */
export const pickPeople = (actor: Actor, { roundId, personIds }: z.output<typeof pickPeopleInput>, now: Date) =>
  onRound<null>(actor, roundId, now, async ({ tx, today }, { facts: { round, veterans }, lines }) => {
    if (round.scope !== "picked") return refuse({ code: "changed_meanwhile" })
    const living = new Set(veterans.filter((veteran) => isOnRoll(veteran, today)).map(({ personId }) => personId))
    if (personIds.some((id) => !living.has(id))) return refuse({ code: "no_such_veteran" })
    const dropped = lines.map(({ stop }) => stop.personId).filter((id) => !personIds.includes(id))
    await tx.roundStop.deleteMany({ where: { roundId, result: "", personId: { in: dropped } } })
    await tx.roundStop.createMany({ data: personIds.map((personId) => ({ roundId, personId })), skipDuplicates: true })
    await writeAudit(tx, actor, {
      action: "round.update",
      subject: roundSubject(round),
      before: { people: lines.length },
      after: { people: personIds.length },
    })
    return accept(null)
  })
