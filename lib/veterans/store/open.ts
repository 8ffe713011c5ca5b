import type { AuditRecord } from "@/lib/core/audit/store"
import { officeDay } from "@/lib/core/directory/queries/today"
import type { BodyHead } from "@/lib/core/directory/schema/body"
import { lockBody } from "@/lib/core/directory/store/bodies"
import type { StepRules } from "@/lib/core/undo-steps/schema/rows"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { MARK_COLUMNS } from "@/lib/session/tasks/schema/marks"
import { veteranOf } from "../queries/roll"
import { type RoundPageData, roundPageData } from "../queries/round"
import { isAway } from "../rules/way"
import type { Round } from "../schema/round"
import { ROLL_ID, type Veteran } from "../schema/veteran"
import { syncRides } from "./rides"

export type OpenRoll = {
  readonly tx: Tx
  readonly actor: Actor
  readonly body: BodyHead
  readonly now: Date
  readonly today: string
}

export const personSubject = ({ personId, name }: Pick<Veteran, "personId" | "name">): AuditRecord["subject"] => ({
  kind: "person",
  id: personId,
  title: name,
})
export const roundSubject = ({ id, title }: Pick<Round, "id" | "title">): AuditRecord["subject"] => ({
  kind: "round",
  id,
  title,
})

export const VETERAN_STEPS: StepRules = {
  area: "veterans",
  namedBy: [
    "veterans.import",
    "directory.death",
    "directory.death_undo",
    "round.close",
    "round.reopen",
    "veterans",
    "round",
  ],
  except: ["HealthRemark", "HealthReader"],
  // Whoever has become staff for one task may own others by now.
  spared: {
    RoundStop: ["asked"],
    RoundTeam: ["printed"],
    Task: MARK_COLUMNS,
    Participation: ["category"],
  },
}

/** Locks the roll's body. Refuses no_such_roll, also when the actor does not keep it. */
export async function openRoll(tx: Tx, actor: Actor, now: Date): Promise<Outcome<OpenRoll>> {
  const roll = await tx.veteranRoll.findUnique({ where: { id: ROLL_ID } })
  const body = roll && (await lockBody(tx, actor, roll.bodyId, "keep"))
  if (!body?.ok) return refuse({ code: "no_such_roll" })
  return accept({ tx, actor, body: body.value, now, today: await officeDay(now, tx) })
}

/**
 * Every write to the roll and its rounds runs here: in one transaction, under the lock of the roll's body, and for a user as one step.
 * Afterwards the requests for cars follow whatever has changed. Refuses as `openRoll`.
 */
export const onRoll = <T>(actor: Actor, now: Date, work: (open: OpenRoll) => Promise<Outcome<T>>) =>
  inTransaction<Outcome<T>>(async (tx) => {
    const open = await openRoll(tx, actor, now)
    if (!open.ok) return open
    await keepStep(tx, actor, VETERAN_STEPS)
    const done = await work(open.value)
    if (done.ok) await syncRides(tx, actor, now)
    return done
  })

/** `onRoll` for one person. Refuses no_such_veteran. */
export const onVeteran = <T>(
  actor: Actor,
  personId: string,
  now: Date,
  work: (open: OpenRoll, veteran: Veteran) => Promise<Outcome<T>>,
) =>
  onRoll<T>(actor, now, async (open) => {
    const veteran = await veteranOf(open.tx, personId)
    return veteran ? work(open, veteran) : refuse({ code: "no_such_veteran" })
  })

/** Somebody who was not home when `before` was read, and whose stop has since left its day. */
async function stranded(tx: Tx, before: RoundPageData): Promise<Veteran | undefined> {
  const away = before.lines.filter(({ stage, way }) => isAway(stage) && way?.byCar)
  if (away.length === 0) return undefined
  const stops = await tx.roundStop.findMany({ where: { roundId: before.facts.round.id } })
  return away.find(({ stop }) => !stops.some(({ personId, day }) => personId === stop.personId && day === stop.day))
    ?.veteran
}

/** `onRoll` for one round that is open. Nobody loses their day while they wait for their way home. Refusals: no_such_round, round_closed, way_not_home. */
export const onRound = <T>(
  actor: Actor,
  roundId: string,
  now: Date,
  work: (open: OpenRoll, pageData: RoundPageData) => Promise<Outcome<T>>,
) =>
  onRoll<T>(actor, now, async (open) => {
    const pageData = await roundPageData(open.tx, roundId, now)
    if (!pageData) return refuse({ code: "no_such_round" })
    if (pageData.facts.round.closed) return refuse({ code: "round_closed" })
    const done = await work(open, pageData)
    const left = done.ok && (await stranded(open.tx, pageData))
    return left ? refuse({ code: "way_not_home", name: left.name }) : done
  })
