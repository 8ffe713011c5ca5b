import { recordWebhooks } from "@/lib/core/webhooks/store/record"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import type { Tx } from "@/lib/platform/db"
import { readInput } from "@/lib/platform/input"
import type { Upload } from "@/lib/platform/upload"
import { whoIs, wholeItem } from "../queries/items"
import { type Due, readDue } from "../rules/deadline"
import { checkMove, checkWords } from "../rules/moves"
import { ITEM_LIMITS, type Move, type MoveDraft, move } from "../schema/inputs"
import type { Party, Step, WholeItem } from "../schema/item"
import { appendStep, auditItem, type Books, latest, openBooks } from "./books"
import { keepEvidence } from "./evidence"
import { checkSupervisor, responsibleOf, writeHelpers } from "./parts"

const lastRequest = ({ steps, askedDue }: WholeItem) =>
  askedDue === null ? undefined : steps.findLast(({ kind }) => kind === "askExtension")

/** The day that a step sets or asks for. Refusals: item_due_not_later, item_due_early, and those of `readDue`. */
function dueOf({ ownDays }: Books, item: WholeItem, { kind, deadline }: Move, day: string): Outcome<Due | null> {
  const extending = kind === "askExtension" || kind === "extend"
  const optional = kind === "close" || kind === "lookAgain" || kind === "reopen"
  if (!extending && (!optional || deadline === "")) return accept(null)
  const request = kind === "extend" && deadline === "" ? lastRequest(item) : undefined
  const written = request?.due ? (request.counting ?? request.due) : deadline
  const read = readDue(written, { saidOn: day, from: extending ? item.due : day, ownDays })
  if (!read.ok) return read
  if (extending && read.value.due <= item.due)
    return refuse({ code: "item_due_not_later", input: "deadline", day: item.due })
  return !extending && read.value.due < day ? refuse({ code: "item_due_early", input: "deadline", day }) : read
}

type Answering = Pick<Step, "unitId" | "ownerId" | "ownerName">

/** The unit and the person that a step is about. Refusals: item_no_helper, item_owner_needed, item_same_hands, and those of parts.ts. */
async function answeringOf(books: Books, item: WholeItem, input: Move, day: string): Promise<Outcome<Answering>> {
  const { tx, party, openFrom } = books
  const present = pick(item, ["unitId", "ownerId", "ownerName"])
  if (input.kind === "assist") {
    const helper = item.helpers.find(({ id }) => id === input.helperId)
    if (!helper) return refuse({ code: "item_no_helper", input: "helperId" })
    const answeredOn = helper.answeredOn ?? latest(day, openFrom)
    await tx.followUpHelper.update({ where: { id: helper.id }, data: { answeredOn } })
    return accept({ unitId: helper.unitId, ownerId: helper.personId, ownerName: "" })
  }
  if (input.kind === "handOver") {
    const next = await responsibleOf(books, input)
    if (!next.ok) return next
    const { owner, ...answering } = next.value
    if (
      answering.unitId === item.unitId &&
      answering.ownerId === item.ownerId &&
      answering.ownerName === item.ownerName
    )
      return refuse({ code: "item_same_hands" })
    const apart = await checkSupervisor(books, { ...item, ...next.value }, false)
    if (!apart.ok) return apart
    const helpers = item.helpers.map(({ name, personId, due }) => ({ unit: name, personId, due }))
    const helped = await writeHelpers(books, { ...item, ...answering }, helpers, latest(day, openFrom))
    return helped.ok ? accept(answering) : helped
  }
  if (item.owner !== "") return accept(present)
  if (input.kind === "accept" && input.ownerName === "" && party.kind !== "system")
    return refuse({ code: "item_owner_needed", input: "ownerName" })
  return accept({ ...present, ownerName: input.ownerName })
}

/**
 * Enters one step of an item in the caller's transaction, who checks permissions; `move` in schema/asks.ts says what each kind needs.
 * Closing is still left to the supervisor. A step that is sent twice is entered once. Returns the item as it then stands.
 * Refusals: bad_input, no_such_item, item_day_ahead, item_day_early, too_many_records, those of rules/moves.ts and of `keepEvidence`.
 */
export async function stepIn(
  tx: Tx,
  party: Party,
  itemId: string,
  draft: MoveDraft,
  now: Date,
  { uploads = [], selfApproved = false }: { uploads?: readonly Upload[]; selfApproved?: boolean } = {},
): Promise<Outcome<WholeItem>> {
  const read = readInput(move, draft)
  if (!read.ok) return read
  const books = await openBooks(tx, party, now)
  const item = await wholeItem(tx, itemId)
  if (!item) return refuse({ code: "no_such_item" })
  const input = read.value
  const { kind, stepId, day = books.today, evidence, reply } = input
  if (item.steps.some(({ id }) => id === stepId) || (kind === "accept" && item.state === "accepted"))
    return accept(item)
  if (stepId && (await tx.followUpStep.count({ where: { id: stepId } })) > 0)
    return refuse({ code: "changed_meanwhile" })
  const who = await whoIs(tx, party)
  const possible = checkMove(who, item, kind)
  if (!possible.ok) return possible
  if (item.steps.length >= ITEM_LIMITS.steps - (kind === "close" || kind === "withdraw" ? 0 : 1))
    return refuse({ code: "too_many_records", most: ITEM_LIMITS.steps })
  if (day > books.today) return refuse({ code: "item_day_ahead", input: "day" })
  const returnedOn = item.steps.findLast((step) => step.kind === "sendBack" || step.kind === "reopen")?.day
  const earliest = latest(item.assignedOn, returnedOn ?? "", item.doneOn ?? "")
  if (input.day !== undefined && day < earliest) return refuse({ code: "item_day_early", input: "day", day: earliest })
  const text = input.text || (kind === "extend" && lastRequest(item)?.text) || ""
  const worded = checkWords(kind, { text, evidence, reply, files: uploads.length })
  if (!worded.ok) return worded
  const counted = dueOf(books, item, input, day)
  if (!counted.ok) return counted
  const answering = await answeringOf(books, item, input, day)
  if (!answering.ok) return answering

  const id = await appendStep(books, {
    ...answering.value,
    id: stepId,
    itemId,
    kind,
    day,
    text,
    evidence,
    reply,
    approver: kind === "extend" ? input.approver || party.name : "",
    selfApproved,
    due: counted.value?.due,
    counting: counted.value?.counting ?? undefined,
    byUserId: who.userId,
    byPersonId: who.personId,
  })
  const kept = await keepEvidence(books, id, uploads)
  if (!kept.ok) return kept
  if (kind === "close") await recordWebhooks(tx, [{ kind: "item.closed", data: { followUpItemId: itemId } }], now)
  const after = await wholeItem(tx, itemId)
  if (!after) throw new Error("The item that was just written is missing.")
  const facts = ({ unit, owner, due }: WholeItem) => ({ unit, owner, dueAt: due })
  await auditItem(books, `follow_up.${kind}`, item, { before: facts(item), after: facts(after) })
  return accept(after)
}
