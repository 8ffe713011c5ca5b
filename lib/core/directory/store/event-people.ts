import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { checkTerm } from "@/lib/core/events/store/check-term"
import { openDraft } from "@/lib/core/events/store/draft"
import { namedOnList } from "@/lib/core/people/queries/listing"
import { listedPeople } from "@/lib/core/people/queries/participants"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { bodyFor, bodyOfEvent } from "../queries/bodies"
import { withBodyRules } from "../rules/event-settings"
import type { bodyFromEventInput, eventBodyInput, takeBodyInput, takePersonsInput } from "../schema/inputs"
import { insertBody } from "./bodies"
import { enlistBody, enlistPersons } from "./enlist"
import { insertMembers } from "./members"

/** Says whose meeting an event is ("" = nobody's), and gives it that body's term and quorum. For those who run the event. */
async function writeEventBody(
  tx: Tx,
  actor: Actor,
  { eventId, bodyId }: z.output<typeof eventBodyInput>,
): Promise<Outcome<null>> {
  const opened = await openDraft(tx, actor, eventId, "run")
  if (!opened.ok) return opened
  const before = await bodyOfEvent(eventId, tx)
  if ((before?.id ?? "") === bodyId) return accept(null)
  const body = bodyId ? await bodyFor(actor, bodyId, tx) : null
  if (bodyId && !body) return refuse({ code: "no_such_body" })
  const inTerm = await checkTerm(tx, bodyId, opened.value.event.startsOn, opened.value.event.endsOn)
  if (!inTerm.ok) return inTerm
  const { title, settings } = opened.value.event
  await tx.event.update({
    where: { id: eventId },
    data: { bodyId: body?.id ?? null, number: null, settings: body ? withBodyRules(settings, body) : settings },
  })
  await writeAudit(tx, actor, {
    eventId,
    action: "event.update",
    subject: { kind: "event", id: eventId, title },
    before: { bodyName: before?.name ?? "" },
    after: { bodyName: body?.name ?? "" },
  })
  return accept(null)
}

export const setEventBody = (actor: Actor, input: z.output<typeof eventBodyInput>) =>
  inTransaction((tx) => writeEventBody(tx, actor, input))

/** Puts a body's members on an event's list. Returns how many were new to it. */
export const takeBody = (actor: Actor, { eventId, bodyId, category, own }: z.output<typeof takeBodyInput>) =>
  inTransaction<Outcome<{ added: number }>>(async (tx) => {
    const linked = own
      ? await writeEventBody(tx, actor, { eventId, bodyId })
      : await openDraft(tx, actor, eventId, "people")
    if (!linked.ok) return linked
    const enlisted = await enlistBody(tx, actor, { eventId, bodyId, category: category || null })
    return enlisted.ok ? accept({ added: enlisted.value.added }) : enlisted
  })

/** Puts picked people of the directory on an event's list. Returns how many were new to it. */
export const takePersons = (actor: Actor, { eventId, personIds, category }: z.output<typeof takePersonsInput>) =>
  inTransaction<Outcome<{ added: number }>>(async (tx) => {
    const enlisted = await enlistPersons(tx, actor, {
      eventId,
      people: personIds.map((personId) => ({ personId, category })),
    })
    if (!enlisted.ok) return enlisted
    return personIds.length === 0 ? refuse({ code: "no_person_picked" }) : accept({ added: enlisted.value.added })
  })

/**
 * Makes a body of the people of one category on an event's list, without substitutes. If they are those who attend and the event
 * has no body yet, it becomes a meeting of the new one. Refusals: as `openDraft`, nobody_in_category, body_name_taken.
 */
export const bodyFromEvent = (actor: Actor, { eventId, category, ...details }: z.output<typeof bodyFromEventInput>) =>
  inTransaction<Outcome<{ bodyId: string }>>(async (tx) => {
    const opened = await openDraft(tx, actor, eventId, "run")
    if (!opened.ok) return opened
    const own = await tx.participation.findMany({
      where: { ...(await namedOnList(tx, eventId)), category, standsForId: null },
      select: { id: true },
    })
    if (own.length === 0) return refuse({ code: "nobody_in_category" })
    const body = await insertBody(tx, actor, details)
    if (!body.ok) return body
    const bodyId = body.value.id
    const people = await listedPeople(
      eventId,
      tx,
      own.map(({ id }) => id),
    )
    const members = people.map(({ personId, name, duty, rank, groupName }) => ({
      personId,
      name,
      role: duty,
      rank,
      category,
      delegation: groupName,
    }))
    const added = await insertMembers(tx, actor, body.value, members, { fromDay: "", untilDay: null })
    if (!added.ok) return added
    const isOwn = category === "DEPUTY" && details.kind !== "list" && !(await bodyOfEvent(eventId, tx))
    const linked = isOwn ? await writeEventBody(tx, actor, { eventId, bodyId }) : accept(null)
    const taken = linked.ok ? await enlistBody(tx, actor, { eventId, bodyId }) : linked
    return taken.ok ? accept({ bodyId }) : taken
  })
