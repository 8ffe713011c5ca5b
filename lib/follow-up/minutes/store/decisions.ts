import type { z } from "zod"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { personsNamed } from "@/lib/core/people/queries/joinable"
import { CAN_SUPERVISE } from "@/lib/follow-up/follow-up/queries/items"
import { readDue } from "@/lib/follow-up/follow-up/rules/deadline"
import { isSamePerson } from "@/lib/follow-up/follow-up/rules/doers"
import { ITEM_LIMITS } from "@/lib/follow-up/follow-up/schema/inputs"
import { openItemIn } from "@/lib/follow-up/follow-up/store/open-item"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import { dayOf } from "@/lib/kernel/zoned"
import { decisionContext, decisionContextFor } from "../queries/decision-context"
import { itemsOfDecisions } from "../queries/decision-items"
import { shortDecision } from "../rules/gaps"
import { contradictionsOf, contradicts, decisionFor, readDecision } from "../rules/read-decision"
import { namesUnit } from "../rules/unit-forms"
import { type decisionInput, minutesPath } from "../schema/minutes"
import { changeMinutes, type InMinutes } from "./open"

type Input = z.output<typeof decisionInput>

/**
 * The person whom a name means: of the event's list, or else of the directory. Among namesakes the unit decides. Null: somebody who
 * is in neither, or whom the unit does not tell apart. Refusals: decision_owner_unclear, item_person_dead.
 */
async function ownerNamed(
  { tx, ground, names }: InMinutes,
  actor: Actor,
  { owner, unit }: Input,
): Promise<Outcome<{ id: string; name: string; unit: string } | null>> {
  const listed = ground.plan.participants
    .filter(({ id, name }) => names.get(id) === owner || name === owner)
    .map((person) => ({ ...pick(person, ["name", "unit"]), id: person.personId }))
  const ofUnit = <Person extends { unit: string }>(people: Person[]) =>
    people.filter((person) => unit && person.unit === unit)
  const known =
    ofUnit(listed).length > 0 || (listed.length === 1 && !unit) ? [] : await personsNamed(tx, actor, [owner])
  const [person, namesake] = [ofUnit(listed), ofUnit(known), listed, known].find(({ length }) => length > 0) ?? []
  if (!person) return accept(null)
  if (namesake) return unit ? accept(null) : refuse({ code: "decision_owner_unclear", input: "unit", name: owner })
  if ((await tx.death.count({ where: { personId: person.id } })) > 0)
    return refuse({ code: "item_person_dead", input: "owner", name: owner })
  return accept(person)
}

/** Of a decision that has its item, only a unit or a date that the corrected sentence contradicts can be changed, to what that says. */
async function settleIssued(pageData: InMinutes, id: string, input: Input): Promise<Outcome<boolean>> {
  const { tx, written, audit } = pageData
  const decisions = written.items.flatMap((item) => item.decisions)
  const known = decisions.find((decision) => decision.id === id)
  if (!known) return refuse({ code: "decision_issued" })
  const context = await decisionContext(pageData, tx, [...decisions, input])
  const reading = readDecision(known.text, context)
  const differs = contradictionsOf(reading, known)
  if (differs.length === 0) return refuse({ code: "decision_issued" })
  const read = differs.includes("due") ? readDue(input.due, context, "due") : accept(known)
  if (!read.ok) return read
  const settled = { unit: (differs.includes("unit") && input.unit) || known.unit, due: read.value.due }
  if (contradicts(reading, settled)) return refuse({ code: "decision_differs", text: shortDecision(known.text) })
  const data = {
    ...settled,
    ...(differs.includes("due") && { dueWords: input.due }),
    ...(differs.includes("unit") && { ownerId: null, ownerName: "" }),
  }
  await tx.minutesDecision.update({ where: { id }, data })
  await audit("decision", {
    before: { unit: known.unit, dueAt: known.due },
    after: { unit: settled.unit, dueAt: settled.due },
  })
  return accept(true)
}

/**
 * Says who answers for a decision, and by when. Its paragraph may still be on its way. Refusals: decision_issued, decision_due_early,
 * decision_differs, item_no_supervisor, item_supervisor_does, and those of `ownerNamed` and `readDue`.
 */
export const answerForDecision = (actor: Actor, input: Input, now: Date) =>
  changeMinutes(actor, input.meetingId, now, async (pageData) => {
    const { tx, written, day, audit } = pageData
    const { partId, blockId } = input
    if (written.items.every(({ id }) => id !== partId)) return refuse({ code: "no_such_minutes" })
    const where = { partId_blockId: { partId, blockId } }
    const known = await tx.minutesDecision.findUnique({ where })
    if (known?.itemId) return settleIssued(pageData, known.id, input)
    const owner = await ownerNamed(pageData, actor, input)
    if (!owner.ok) return owner
    const ownerId = owner.value?.id ?? null
    const ownerName = owner.value?.name ?? input.owner
    const supervisor = await tx.user.findFirst({ where: { id: input.supervisorId, ...CAN_SUPERVISE } })
    if (input.supervisorId && !supervisor) return refuse({ code: "item_no_supervisor", input: "supervisorId" })
    if (
      supervisor &&
      isSamePerson(
        { personId: supervisor.personId, name: supervisor.displayName },
        { personId: ownerId, name: ownerName },
      )
    )
      return refuse({ code: "item_supervisor_does", input: "supervisorId", name: supervisor.displayName })
    const read = input.due
      ? readDue(input.due, { saidOn: day, ownDays: (await officeSettingsOf(tx)).ownDays }, "due")
      : accept({ due: "" })
    if (!read.ok) return read
    const { due } = read.value
    if (due && due < day) return refuse({ code: "decision_due_early", input: "due", day })
    const data = {
      ownerId,
      ownerName,
      unit: input.unit || (owner.value?.unit ?? "").slice(0, ITEM_LIMITS.name),
      supervisorId: supervisor?.id ?? null,
      supervisorName: supervisor?.displayName ?? "",
      due,
      dueWords: input.due,
    }
    if (known && isSame({ ...known, ...data }, known)) return accept(false)
    await tx.minutesDecision.upsert({ where, create: { ...data, partId, blockId }, update: data })
    await audit("decision", { after: { owner: ownerName, unit: data.unit, dueAt: due } })
    return accept(true)
  })

const cut = (text: string, most: number): string =>
  text.length <= most ? text : `${text.slice(0, most - 1).replace(/\p{Cs}$/u, "")}…`

const FORMULA = /^会议(?:要求|决定|议定|明确|强调|指出)[，,：:]\s*(?=\S)/

/** The text of a decision as its follow-up item has it. */
export const itemWords = (text: string): { title: string; demand: string } => ({
  title: cut(text.trim().replace(FORMULA, ""), ITEM_LIMITS.title),
  demand: text.length > ITEM_LIMITS.title ? cut(text, ITEM_LIMITS.text) : "",
})

export const decisionsToHandOver = ({ items }: InMinutes["written"]) =>
  items.flatMap(({ decisions }) => decisions).filter(({ itemId, gaps }) => itemId === null && gaps.length === 0)

/** Opens a follow-up item for each decision that has none and lacks nothing, and one for each unit that has it by itself. Refusals: those of `openItemIn`. */
export async function handOverDecisions(
  { tx, written, meeting, ground, day, event }: InMinutes,
  actor: Actor,
  number: string,
  now: Date,
): Promise<Outcome<null>> {
  const { participants } = ground.plan
  const chairs = resolveScope(meeting.scopes, participants, ["CHAIR"])
  const [chair, coChair] = participants.filter(({ id }) => chairs.has(id))
  const decisions = decisionsToHandOver(written)
  const context = await decisionContextFor(actor, { day, event, ground }, tx, decisions)
  for (const decision of decisions) {
    const { id, text, unit, ownerId, owner, supervisorId, due } = decision
    const { helpers, each } = readDecision(text, context)
    const wordsOf = (name: string) => itemWords(decisionFor(name, text, context))
    const draft = {
      ...wordsOf(unit),
      sourceKind: "decision",
      sourceId: id,
      sourceText: cut(`${written.head.title.replaceAll("\n", "")}（${number}）`, ITEM_LIMITS.short),
      sourcePath: `${minutesPath(meeting.id)}/issue`,
      // By name only: the decision is the meeting's, so its chair gets no right to extend it.
      askerName: chair && !coChair ? cut(chair.name, ITEM_LIMITS.name) : "",
      unit,
      helpers: helpers.slice(0, ITEM_LIMITS.helpers).map((name) => ({ unit: name })),
      ownerId,
      ownerName: owner,
      supervisorId: supervisorId ?? "",
      // Minutes that go out after a deadline record what was handed over at the meeting.
      handedOn: due < dayOf(now, event.zone) ? [day, due].sort()[0] : undefined,
      deadline: due,
    } as const
    const item = await openItemIn(tx, actor, draft, now)
    if (!item.ok) return item
    await tx.minutesDecision.update({ where: { id }, data: { itemId: item.value.id } })
    const opened = await itemsOfDecisions(tx, [{ id, itemId: item.value.id }])
    for (const other of each.filter((name) => !opened.some((known) => namesUnit(known.item.unit, name)))) {
      const own = await openItemIn(
        tx,
        actor,
        { ...draft, ...wordsOf(other), unit: other, ownerId: null, ownerName: "" },
        now,
      )
      if (!own.ok) return own
    }
  }
  return accept(null)
}
