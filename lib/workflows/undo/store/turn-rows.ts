import { writeAudit, writeAudits } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { type Addressees, collectAddressees } from "@/lib/core/notices/store/tell-people"
import { laterEntry } from "@/lib/core/undo-steps/queries/later"
import { stepWords } from "@/lib/core/undo-steps/schema"
import { type NotedStep, rowsFormat } from "@/lib/core/undo-steps/schema/rows"
import { noteRows, takeRows } from "@/lib/core/undo-steps/store/keep-step"
import { reverseRows } from "@/lib/core/undo-steps/store/reverse-rows"
import type { Reverse, RowSteps, StoredStep } from "@/lib/core/undo-steps/store/turn"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { UserActor } from "@/lib/kernel/actor"
import { listed } from "@/lib/kernel/listed"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { askFirst } from "@/lib/platform/editing"

const say = wordsOf("undo")

/** Of those who get a message, so many are named. Those who have to be called are all named. */
const NAMED = 20

/** The log gets each edit of the step again, the other way round for an undo. So a form that was open meanwhile notices it. */
async function auditTurn(
  { tx, actor }: Writing<UserActor>,
  { entries, subject }: NotedStep,
  eventId: string | null,
  redo: boolean,
): Promise<void> {
  const action = redo ? "step.redo" : "step.undo"
  const made = await tx.auditEntry.findMany({ where: { id: { in: entries }, erased: null }, orderBy: { id: "asc" } })
  const edits = made
    .filter(({ before, after }) => before !== null && after !== null)
    .map((entry) => ({
      action,
      eventId: entry.eventId,
      subject: { kind: entry.subjectKind, id: entry.subjectId, title: entry.subjectTitle },
      before: (redo ? entry.before : entry.after) as Prisma.InputJsonValue,
      after: (redo ? entry.after : entry.before) as Prisma.InputJsonValue,
    }))
  await (edits.length > 0 ? writeAudits(tx, actor, edits) : writeAudit(tx, actor, { action, eventId, subject }))
}

function askAbout(tx: Tx, { sent, toCall }: Addressees): void {
  const lines = [
    ...(sent.size > 0
      ? [
          say((t, locale) =>
            t("tell.sent", {
              names: listed([...sent.values()].sort().slice(0, NAMED), locale),
              count: sent.size,
              more: String(sent.size > NAMED),
            }),
          ),
        ]
      : []),
    ...(toCall.size > 0
      ? [say((t, locale) => t("tell.toCall", { names: listed([...toCall.values()].sort(), locale) }))]
      : []),
  ]
  if (lines.length > 0) askFirst(tx, [{ title: say((t) => t("tell.title")), lines }])
}

/**
 * Turns a step that is a list of changed rows, and keeps what that has changed as the way back. When anybody has to be told, the user
 * is asked first. Refusals: step_final, step_overtaken, changed_since, step_blocked, and those of the noun.
 */
export async function turnRows(
  turning: Writing<UserActor>,
  { rules, turn, of }: RowSteps,
  step: Omit<StoredStep, "removed"> & { byId: string; words: unknown },
  redo: boolean,
): Promise<Outcome<{ toCall: string[] }>> {
  const { tx, event } = turning
  const noted = rowsFormat.open(step.data)
  const { rows, subject } = noted
  if (!rows) return refuse({ code: "step_final" })
  const addressees = collectAddressees(tx)
  await noteRows(tx)
  const reverse: Reverse = async (changes = rows) => {
    const result = await reverseRows(tx, changes, rules)
    if (result === "blocked") return refuse({ code: "step_blocked" })
    if (result === "changed")
      return refuse(await laterEntry({ code: "changed_since", ...subject }, step, event.zone, tx))
    return accept(changes.map(({ table, was, becomes }) => ({ table, was: becomes, becomes: was })))
  }
  const origin = { byId: step.byId, action: stepWords.parse(step.words).action, entries: noted.entries }
  const turned = await turn(turning, reverse, rows, origin)
  if (!turned.ok) return turned
  const data = rowsFormat.freeze({ ...noted, rows: (await takeRows(tx, rules)).rows })
  await tx.$executeRaw`UPDATE "Step" SET data = ${JSON.stringify(data)}::jsonb WHERE id = ${step.id}`
  await auditTurn(turning, noted, of === "event" ? event.id : null, redo)
  askAbout(tx, addressees)
  return accept({ toCall: [...addressees.toCall.values()] })
}
