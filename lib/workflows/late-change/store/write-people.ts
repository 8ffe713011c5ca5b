import type { EventAccess } from "@/lib/core/events/queries/access"
import { type DecideRefusal, decidePresenceIn } from "@/lib/core/leave/store/decide"
import type { ValueRefusal } from "@/lib/core/people/rules/clean"
import { isPlaceholder } from "@/lib/core/people/rules/entry-kind"
import { isUnitClass } from "@/lib/core/people/rules/import/placeholder-text"
import { BLANK_PERSON } from "@/lib/core/people/schema/fields"
import { addParticipant, type EditRefusal, patchParticipant } from "@/lib/core/people/store/edit"
import { setRanks } from "@/lib/core/people/store/ranks"
import { putSubstitute } from "@/lib/core/people/store/substitute"
import { namedSubstitute, needsSubstitutePost } from "@/lib/core/presence/rules/answer"
import { detailedAnswerFields } from "@/lib/core/presence/schema"
import { type RecordRefusal, recordAbsence, recordBarred } from "@/lib/core/presence/store/record"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { changedRanks } from "@/lib/seating/rules/change/ranks"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { needsOtherApprover } from "../queries/requests"
import type { WorkedOut } from "../queries/work-out"
import { NEWCOMER, type ToPerson } from "../rules/suppose"
import type { ChangeRecord } from "../schema/record"

type PeopleRefusal =
  | RecordRefusal
  | DecideRefusal
  | EditRefusal
  | ValueRefusal
  | { readonly code: "nothing_known" }
  | { readonly code: "one_unit_at_a_time" }
export type Written = Pick<ChangeRecord, "presenceId" | "ranks" | "details" | "group" | "furtherIds"> & {
  newcomerId: string | null
}
export const NOTHING: Written = { presenceId: null, newcomerId: null, ranks: [], details: null, group: null }

/** Writes who does not come, who comes instead, who joins, the new ranks, or another delegation, name or post. */
export async function writePeople(
  tx: Tx,
  actor: Actor,
  access: EventAccess,
  happened: ToPerson,
  { change, before: { participants }, after, standingLeaveId, request, substitute: named, absence }: WorkedOut,
  now: Date,
): Promise<Outcome<Written, PeopleRefusal & { readonly input?: string }>> {
  const { event } = access
  const eventId = event.id
  const rank = async (ranks: ReadonlyMap<string, number>, newcomerId: string | null) => {
    const stored = await setRanks(tx, actor, access, ranks)
    const before = participants.filter(({ id }) => ranks.has(id))
    return stored.ok
      ? accept({ ...NOTHING, newcomerId, ranks: before.map(({ id, rank }) => ({ participationId: id, rank })) })
      : stored
  }
  if (happened.what === "rank") return rank(changedRanks(participants, change.ranks), null)
  if (happened.what === "joins") {
    const { what: _, rank: __, sex, diet, accessNeeds, details, ...own } = happened
    const supposed = after.participants.find(({ id }) => id === NEWCOMER)
    if (supposed && isPlaceholder(supposed) && isUnitClass(supposed.unit)) return refuse({ code: "one_unit_at_a_time" })
    const listNumber = supposed?.listNumber ?? 0
    const added = await addParticipant(tx, actor, {
      ...BLANK_PERSON,
      ...details,
      ...own,
      ...(sex && { sex }),
      ...(diet !== undefined && { diet }),
      ...(accessNeeds !== undefined && { accessNeeds }),
      rank: null,
      listNumber,
      eventId,
    })
    if (!added.ok) return added
    const was = new Map(participants.map((person) => [person.id, person.rank]))
    const ranks = after.participants.flatMap(({ id, rank }): [string, number][] =>
      rank === null || rank === was.get(id) ? [] : [[id === NEWCOMER ? added.value.id : id, rank]],
    )
    const { furtherIds } = added.value
    const ranked = await rank(new Map(ranks), added.value.id)
    return ranked.ok && furtherIds ? accept({ ...ranked.value, furtherIds }) : ranked
  }
  if (happened.what === "delegation") {
    const { who: id, groupId } = happened
    const [was, is] = [participants, after.participants].map((people) => people.find((person) => person.id === id))
    if (!was || !is) return refuse({ code: "nothing_known" })
    const changed = await patchParticipant(tx, actor, {
      eventId,
      id,
      patch: { groupId, duty: is.duty, groupRole: null },
    })
    return changed.ok
      ? accept({ ...NOTHING, group: { groupId: was.groupId ?? "", duty: was.duty, groupRole: was.groupRole } })
      : changed
  }
  if (happened.what === "details") {
    const { who: id, name, post } = happened
    const patch = { ...(name === "" ? {} : { name }), ...(post === "" ? {} : { post }) }
    const changed = await patchParticipant(tx, actor, { eventId, id, patch })
    if (!changed.ok) return changed
    const old = participants.find((participant) => participant.id === id)
    return accept({ ...NOTHING, details: old ? { name: old.name, post: old.post } : null })
  }
  const { who: participationId, reason, approvedBy } = happened
  if (request) {
    if (approvedBy === "" && (await needsOtherApprover(actor, event, request, tx)))
      return refuse({ code: "needs_approver", input: "approvedBy" })
    const isToldLater = (await latestPublished(tx, eventId)) !== null
    const approval = { decision: "APPROVED", note: "", decidedBy: approvedBy, isToldLater } as const
    const approved = await decidePresenceIn(tx, actor, request.id, approval, now)
    if (!approved.ok) return approved
    const { substituteId } = await tx.presence.findUniqueOrThrow({ where: { id: request.id } })
    return accept({ ...NOTHING, presenceId: request.id, newcomerId: substituteId })
  }
  if (standingLeaveId !== null) return accept({ ...NOTHING, newcomerId: named?.id ?? null })
  if (!absence) return refuse({ code: "nothing_known" })
  const { scope, bar } = absence
  if (bar) {
    const barred = await recordBarred(tx, actor, { eventId, participationId, scope, bar }, now)
    return barred.ok ? accept({ ...NOTHING, ...barred.value }) : barred
  }
  const substitute = happened.what === "substitute" ? happened : null
  if (substitute?.post === "" && needsSubstitutePost(event))
    return refuse({ code: "substitute_needs_name", input: "post" })
  const fields = detailedAnswerFields.parse({
    answer: substitute ? "SUBSTITUTE" : "LEAVE",
    reason,
    substituteName: substitute?.name,
    substitutePost: substitute?.post,
    substitutePhone: substitute?.phone,
    substituteEmail: substitute?.email,
    substituteDiet: substitute?.diet,
    substituteAccessNeeds: substitute?.accessNeeds,
  })
  const needsApprover = event.settings.leaveNeedsSecondPerson
  const input = { eventId, participationId, scope, fields, approvedBy, needsApprover }
  const recorded = await recordAbsence(tx, actor, input, now)
  if (!recorded.ok) return recorded
  const { presenceId } = recorded.value
  if (!substitute) return accept({ ...NOTHING, presenceId })
  const entered = namedSubstitute(await tx.presence.findUniqueOrThrow({ where: { id: presenceId } }))
  // The desk takes an address at every kind of event, also where the answer stores none.
  const put = await putSubstitute(tx, actor, participationId, { ...entered, email: entered.email || substitute.email })
  if (!put.ok) return put
  await tx.presence.update({ where: { id: presenceId }, data: { substituteId: put.value.id } })
  return accept({ ...NOTHING, presenceId, newcomerId: put.value.id })
}
