import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { mayEditArea } from "@/lib/core/events/policy"
import { closedOf, isCalledOff, isPastReplies } from "@/lib/core/events/queries/closed"
import { openDraft } from "@/lib/core/events/store/draft"
import { lockEvent } from "@/lib/core/events/store/lock"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { saysAway } from "@/lib/core/names/rules/behind"
import { NO_GUEST, personsNamed, SHARED_PERSONS } from "@/lib/core/people/queries/joinable"
import { keptElsewhere } from "@/lib/core/people/queries/kept-elsewhere"
import { loadNamedIds } from "@/lib/core/people/queries/placeholders"
import { TAKEN_OFF } from "@/lib/core/people/queries/taken-off"
import { NAME_GIVEN } from "@/lib/core/people/rules/entry-kind"
import { type GivenName, readGivenName } from "@/lib/core/people/rules/import/given-name"
import { readPasted } from "@/lib/core/people/rules/import/pasted"
import { isPendingName } from "@/lib/core/people/rules/import/placeholder-text"
import { updatePersons } from "@/lib/core/people/store/update-persons"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import { loadDeviceRoll } from "@/lib/day/attendance/store/sync"
import { type Actor, isLinkHolder, THE_PROGRAM } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import type { Tx } from "@/lib/platform/db"
import { raiseCardTasksForHolders } from "@/lib/session/tasks/store/card-tasks"
import { answerableBy } from "@/lib/session/unit-receipts/queries/units"
import { readChainAnswer } from "@/lib/session/unit-receipts/rules/chain/answer"
import { importChain } from "@/lib/session/unit-receipts/store/chain"
import { mayGiveNames } from "../policy"
import type { DoorNameInput, GiveNameInput } from "../schema"
import { finishHandOver, vacate } from "./hand-over"
import { NAME_STEPS } from "./steps"
import { loadNameReply, type NameReply, recordNameReply } from "./unit-reply"

/** The directory's person of this name and unit, or else a new one. Only a user adds to a known person's details. */
async function findOrCreatePerson(
  { tx, actor, event }: Writing,
  given: GivenName,
  unit: string,
): Promise<Outcome<string>> {
  const fits = (person: Pick<GivenName, "phone" | "email"> & { unit: string }): boolean =>
    person.unit === unit &&
    (["phone", "email"] as const).every((field) => !given[field] || !person[field] || given[field] === person[field])
  const listed = await tx.person.findMany({
    where: { name: given.name, participations: { some: { eventId: event.id } } },
  })
  if (listed.some(fits)) return refuse({ code: "already_listed", name: given.name })
  const candidates =
    actor.kind !== "user"
      ? await tx.person.findMany({ where: { name: given.name, AND: [NO_GUEST, SHARED_PERSONS] } })
      : await personsNamed(tx, actor, [given.name])
  const [known, namesake] = candidates.filter(fits)
  if (known && !namesake) {
    if ((await tx.participation.count({ where: { eventId: event.id, personId: known.id } })) > 0)
      return refuse({ code: "already_listed", name: known.name })
    const missing = (["post", "phone", "email"] as const).filter((field) => given[field] && !known[field])
    if (
      missing.length > 0 &&
      actor.kind === "user" &&
      (await keptElsewhere(tx, actor, event.id, [known.id])).size === 0
    )
      await updatePersons(tx, event.id, [{ personId: known.id, after: pick(given, missing) }])
    return accept(known.id)
  }
  return accept((await tx.person.create({ data: { ...given, unit } })).id)
}

/** Refuses a text that is not one name. The office is told where to enter leave, or a further person. */
function refuseName(actor: Actor, text: string, unit: string): Outcome<null> {
  if (actor.kind === "user") {
    const words = text.replace(unit, "").trim()
    if (saysAway(words) || readChainAnswer(words, new Map()).is === "LEAVE")
      return refuse({ code: "given_name_is_leave", input: "text" })
    if (readPasted([words], "DEPUTY").entries.length > 1) return refuse({ code: "given_name_several", input: "text" })
  }
  return refuse({ code: "given_name_unread", input: "text" })
}

/** Points each place at the person who is named, and publishes that. Callers check permissions. */
async function writeNames(
  tx: Tx,
  actor: Actor,
  {
    eventId,
    names,
    isFromChain = false,
  }: {
    eventId: string
    isFromChain?: boolean
    names: readonly (Omit<GiveNameInput, "eventId"> & { personUnit?: string })[]
  },
  now: Date,
): Promise<Outcome<null>> {
  const opened = await openDraft(tx, THE_PROGRAM, eventId, "people")
  if (!opened.ok) return opened
  const writing = { tx, actor, event: opened.value.event, now }
  if ((await closedOf(eventId, tx)).isAdjourned) return refuse({ code: "meeting_closed", title: writing.event.title })
  if (await isCalledOff(eventId, tx)) return refuse({ code: "called_off" })
  const formerIds: string[] = []
  const replies: NameReply[] = []
  for (const { participationId: id, text, replaces = "", personUnit } of names) {
    const place = await tx.participation.findFirst({ where: { id, eventId, NOT: TAKEN_OFF }, select: { person: true } })
    if (!place) return refuse({ code: "no_such_person" })
    const { name, unit, post, isPlaceholder } = place.person
    if (!isPlaceholder && !(await loadNamedIds(eventId, tx)).includes(id))
      return refuse({ code: "place_has_name", name })
    if (!isPlaceholder && replaces !== name) return refuse({ code: "place_has_name", name })
    const given = isPendingName(text) ? null : readGivenName(text, unit)
    if (!given && (isPlaceholder || !isPendingName(text))) return refuseName(actor, text, unit)
    const person = given
      ? await findOrCreatePerson(writing, given, personUnit ?? unit)
      : accept((await tx.person.create({ data: { name: unit, unit, isPlaceholder: true } })).id)
    if (!person.ok) return person
    // What the former holder has heard says nothing about a replacement, unless the chain itself names them.
    const reply = (isPlaceholder || isFromChain) && (await loadNameReply(writing, { id, unit }, isFromChain))
    if (reply) replies.push(reply)
    const vacated = await vacate(writing, id)
    if (!vacated.ok) return vacated
    formerIds.push(vacated.value)
    await tx.participation.update({ where: { id }, data: { personId: person.value } })
    const after = { name: given?.name ?? unit, post: given?.post ?? "" }
    const subject = { kind: "participation", id, title: after.name }
    await writeAudit(tx, actor, { eventId, action: NAME_GIVEN, subject, before: { name, post }, after })
  }
  const ids = names.map(({ participationId }) => participationId)
  await finishHandOver(writing, ids, formerIds)
  for (const reply of replies) await recordNameReply(writing, reply)
  return raiseCardTasksForHolders(writing, ids)
}

/**
 * Gives a unit's place a name, or another name; 待定 makes it wait again. Seat, rank and meetings stay, and no other attendee is told.
 * A unit's link fills only its own waiting places. Refusals: not_allowed, replies_closed, place_has_name, given_name_unread,
 * already_listed, holder_has_records.
 */
export const giveName = (actor: Actor, { eventId, ...name }: GiveNameInput, now: Date): Promise<Outcome<null>> =>
  ledgerTransaction(async (tx): Promise<Outcome<null>> => {
    const locked = await lockEvent(tx, isLinkHolder(actor) ? THE_PROGRAM : actor, eventId)
    if (!locked.ok) return locked
    const { membership } = locked.value
    if (isLinkHolder(actor)) {
      const members = (await answerableBy(actor, eventId, tx))?.members ?? []
      if (!members.some(({ id, awaitsName }) => awaitsName && id === name.participationId))
        return refuse({ code: "not_allowed" })
      if (await isPastReplies(eventId, null, now, tx)) return refuse({ code: "replies_closed" })
    } else if (!(name.replaces ? mayEditArea(actor, membership, "people") : mayGiveNames(actor, membership)))
      return refuse({ code: "not_allowed" })
    await keepStep(tx, actor, NAME_STEPS, eventId)
    return writeNames(tx, actor, { eventId, names: [name] }, now)
  })

/** A paired device names a waiting place of one of its open meetings. It replaces nobody. */
export async function giveNameAtDoor(
  token: string,
  { meetingId, ...name }: DoorNameInput,
  now: Date,
): Promise<Outcome<null>> {
  const device = await loadDeviceRoll(token, meetingId, now)
  if (!device.ok) return device
  const { eventId, roll } = device.value
  if (roll.endedAt !== null) return refuse({ code: "meeting_closed", title: roll.title })
  if (!roll.people.some(({ id, expected }) => expected && id === name.participationId))
    return refuse({ code: "not_allowed" })
  return ledgerTransaction((tx) =>
    writeNames(tx, { kind: "system", name: device.value.name }, { eventId, names: [name] }, now),
  )
}

/** `importChain`, which also enters the names that units give in it. */
export const importChainWithNames = (
  actor: Actor,
  input: Parameters<typeof importChain>[1],
  now: Date,
): ReturnType<typeof importChain> =>
  importChain(actor, input, now, (tx, names) =>
    writeNames(tx, actor, { eventId: input.eventId, names, isFromChain: true }, now),
  )
