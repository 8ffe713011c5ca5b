import { wordsOf } from "@/lib/core/contracts/words"
import { memberRows } from "@/lib/core/directory/queries/bodies"
import { directorySteps } from "@/lib/core/directory/store/steps"
import { rowOf, valuesIn } from "@/lib/core/undo-steps/rules/rows"
import type { RowChange } from "@/lib/core/undo-steps/schema/rows"
import { unnoted } from "@/lib/core/undo-steps/store/keep-step"
import type { Reverse, RowSteps } from "@/lib/core/undo-steps/store/turn"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { askFirst } from "@/lib/platform/editing"
import { lockPlans } from "@/lib/workflows/year/store/open"
import { NEW_TERM } from "../schema"
import { type Changing, correctMeetings } from "./meetings"

/** The added rows that undo deletes. A new member who is on an event's list stays in the directory, to be told of the change. */
async function withoutListed(tx: Tx, added: readonly RowChange[]): Promise<RowChange[]> {
  const places = await tx.participation.findMany({
    where: { personId: { in: valuesIn(added, "Person", "id") } },
    select: { personId: true, person: { select: { unit: true } } },
  })
  const kept = new Set<unknown>(places.flatMap(({ personId, person }) => [personId, person.unit]))
  const columns: Partial<Record<string, string>> = { Person: "id", OtherPhone: "personId", Unit: "name" }
  return added.filter((change) => {
    const column = columns[change.table]
    return column === undefined || !kept.has(rowOf(change)[column])
  })
}

function askAboutUndo(tx: Tx, term: string): void {
  const say = wordsOf("directory")
  askFirst(tx, [{ title: say((t) => t("newTerm.undo")), lines: [say((t) => t("newTerm.undoWhat", { term }))] }])
}

/** Meetings are corrected while both terms exist: after the edits are turned, and before the added body is deleted. */
async function turnTerm(
  changing: Changing,
  reverse: Reverse,
  made: readonly RowChange[],
): Promise<Outcome<RowChange[]>> {
  const { tx } = changing
  const body = made.find(({ table, was, becomes }) => table === "Body" && !(was && becomes))
  if (!body) return refuse({ code: "step_blocked" })
  const nextId = String(rowOf(body).id)
  const oldId = String(rowOf(body).previousId)
  const isUndo = body.was === null
  const edited = await reverse(made.filter(({ was }) => was !== null))
  if (!edited.ok) return edited
  const passed = made.filter(({ was, becomes }) => was?.bodyId !== becomes?.bodyId)
  if (isUndo && (await tx.event.count({ where: { bodyId: nextId } })) > 0) return refuse({ code: "term_has_meetings" })
  const former = await memberRows(tx, { bodyId: isUndo ? nextId : oldId })
  const added = made.filter(({ was }) => was === null)
  // The new term's roles would still count in the order of the office's leaders.
  const memberships = await reverse(added.filter(({ table }) => table === "BodyMember"))
  if (!memberships.ok) return memberships
  if (isUndo) askAboutUndo(tx, String(rowOf(body).term))
  const passing = { former, toId: isUndo ? oldId : nextId }
  const corrected = await correctMeetings(changing, valuesIn(passed, "Event", "id"), passing)
  if (!corrected.ok) return corrected
  if (isUndo) await unnoted(tx, () => tx.yearLine.updateMany({ where: { bodyId: nextId }, data: { bodyId: oldId } }))
  const deleted = await reverse(
    await withoutListed(
      tx,
      added.filter(({ table }) => table !== "BodyMember"),
    ),
  )
  return deleted.ok ? accept([...edited.value, ...memberships.value, ...deleted.value]) : deleted
}

/** The steps of the directory, among which a change of term also takes its meetings along. */
export const rowSteps: RowSteps = {
  ...directorySteps,
  async turn(turning, reverse, made, origin) {
    if (origin.action !== NEW_TERM) return directorySteps.turn(turning, reverse, made, origin)
    await lockPlans(turning.tx)
    return directorySteps.turn(turning, () => turnTerm(turning, reverse, made), made, origin)
  },
}
