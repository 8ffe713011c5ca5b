import { createAccount, type FirstPassword } from "@/lib/core/accounts/store/accounts"
import { lockDraft, openDraft } from "@/lib/core/events/store/draft"
import { putMember } from "@/lib/core/events/store/members"
import { groupedPeople } from "@/lib/core/people/queries/participants"
import { participantInput } from "@/lib/core/people/schema"
import { BLANK_PERSON } from "@/lib/core/people/schema/fields"
import { bulkUpdate, createParticipant } from "@/lib/core/people/store/edit"
import { keepRanks } from "@/lib/core/people/store/keep"
import { setRanks } from "@/lib/core/people/store/ranks"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import type { CheckerInput, RanksInput, StaffInput } from "../schema"

/** Makes each of these people the head of their delegation. Refusals: nobody_picked, and those of bulkUpdate. */
export const nameHeads = async (actor: Actor, input: { eventId: string; ids: string[] }): Promise<Outcome<unknown>> =>
  input.ids.length === 0 ? refuse({ code: "nobody_picked" }) : bulkUpdate(actor, { ...input, patch: { duty: "团长" } })

/** Stores these ranks together, as one step of the history. Refusals: those of openDraft, and no_such_person. */
export const saveRanks = (actor: Actor, { eventId, ranks }: RanksInput): Promise<Outcome<null>> =>
  inTransaction(async (tx): Promise<Outcome<null>> => {
    const opened = await openDraft(tx, actor, eventId, "people")
    if (!opened.ok) return opened
    const wanted = new Map(ranks.map(({ id, rank }) => [id, rank]))
    const people = await groupedPeople(eventId, tx, [...wanted.keys()])
    if (people.length !== wanted.size) return refuse({ code: "no_such_person" })
    const stored = await setRanks(tx, actor, opened.value, wanted)
    const changed = people.filter(({ id, rank }) => rank !== wanted.get(id))
    if (stored.ok && changed.length > 0) await keepRanks(tx, actor, eventId, changed, wanted)
    return stored
  })

/** Adds a member of the staff, who can then own tasks. Refusals: those of createParticipant. */
export const addStaff = (actor: Actor, { eventId, name, phone }: StaffInput): Promise<Outcome<{ id: string }>> =>
  createParticipant(actor, {
    ...participantInput.parse({ ...BLANK_PERSON, name, phone, category: "STAFF", groupId: "" }),
    eventId,
  })

/**
 * Creates the account of a checker and adds it to the event. Returns its first password. Refusals: those of lockDraft and
 * createAccount.
 */
export async function createChecker(
  actor: Actor,
  { eventId, ...names }: CheckerInput,
): Promise<Outcome<FirstPassword>> {
  const allowed = await inTransaction((tx) => lockDraft(tx, actor, eventId, "run"))
  if (!allowed.ok) return allowed
  const account = await createAccount(actor, { ...names, role: "CHECKER", personId: null })
  if (!account.ok) return account
  const member = await putMember(actor, { eventId, userId: account.value.userId, areas: [] })
  return member.ok ? accept(account.value) : member
}
