import type { Writing } from "@/lib/core/contracts/change"
import { maySeeEvent } from "@/lib/core/events/policy"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { valuesIn } from "@/lib/core/undo-steps/rules/rows"
import type { RowChange } from "@/lib/core/undo-steps/schema/rows"
import type { RowSteps } from "@/lib/core/undo-steps/store/turn"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { mayOpenDirectory } from "../policy"
import { bodiesOf } from "../queries/bodies"
import { hasUnsoundMembership } from "../queries/unsound"
import { raiseDrafts } from "./deaths"
import { DIRECTORY_STEPS } from "./open"
import { lockUnits } from "./unit-names"

/** The bodies and persons of these rows that exist and are hidden from the actor. */
async function hiddenIn({ tx, actor }: Writing<UserActor>, rows: readonly RowChange[]): Promise<string[]> {
  const seen = new Set((await bodiesOf(actor, tx, true)).map(({ id }) => id))
  const bodyIds = [...valuesIn(rows, "Body", "id"), ...valuesIn(rows, "BodyMember", "bodyId")].filter(
    (id) => !seen.has(id),
  )
  const bodies = await tx.body.findMany({ where: { id: { in: bodyIds } }, select: { id: true } })
  const named = { id: { in: valuesIn(rows, "Person", "id") } }
  const persons = await tx.person.findMany({ where: named, select: { id: true } })
  const visible = await tx.person.findMany({
    where: { ...named, AND: await joinablePersons(tx, actor) },
    select: { id: true },
  })
  for (const { id } of visible) seen.add(id)
  return [...bodies, ...persons].map(({ id }) => id).filter((id) => !seen.has(id))
}

/** Whether somebody belongs to a unit that has lost its name. */
async function hasLostUnit(tx: Tx, rows: readonly RowChange[]): Promise<boolean> {
  const lostNames = rows.flatMap(({ table, was, becomes }) =>
    table === "Unit" && was && becomes && was.name !== becomes.name ? [String(was.name)] : [],
  )
  return (await tx.person.count({ where: { unit: { in: lostNames } } })) > 0
}

/** Steps name people and bodies that not everybody sees, so only administrators reach those of others. */
export const directorySteps: RowSteps = {
  rules: DIRECTORY_STEPS,
  of: "office",
  reach: (actor) => (mayOpenDirectory(actor) ? (maySeeEvent(actor, null) ? "all" : "own") : "none"),
  async turn(turning, reverse, made) {
    const { tx } = turning
    const bodyIds = [...valuesIn(made, "Body", "id"), ...valuesIn(made, "BodyMember", "bodyId")]
    await lockUnits(tx)
    await tx.$queryRaw`SELECT 1 FROM "Body" WHERE id = ANY(${bodyIds}) ORDER BY id FOR NO KEY UPDATE`
    if ((await hiddenIn(turning, made)).length > 0) return refuse({ code: "no_such_step" })
    const reversed = await reverse()
    if (!reversed.ok) return reversed
    if ((await hasUnsoundMembership(tx, made)) || (await hasLostUnit(tx, reversed.value)))
      return refuse({ code: "step_blocked" })
    const edited = { id: { in: valuesIn(made, "Body", "id") } }
    if ((await tx.veteranRoll.count({ where: { body: { ...edited, shared: true } } })) > 0)
      return refuse({ code: "roll_is_restricted" })
    // Events may have been added since the step.
    await tx.event.updateMany({ where: { shared: true, body: { ...edited, shared: false } }, data: { shared: false } })
    await raiseDrafts(tx, [...valuesIn(made, "Person", "id"), ...valuesIn(made, "BodyMember", "personId")])
    return accept(null)
  },
}
