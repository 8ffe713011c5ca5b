import type { z } from "zod"
import { type AuditRecord, writeAudit, writeAudits } from "@/lib/core/audit/store"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { inParts } from "@/lib/core/people/store/in-parts"
import type { Actor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { dayAfter } from "@/lib/kernel/when/days"
import type { Precondition, Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { memberRows } from "../queries/bodies"
import { personFor } from "../queries/person"
import type { BodyHead, BodyMemberRow, MemberPlace } from "../schema/body"
import type {
  addMembersInput,
  endMemberInput,
  oneMemberInput,
  replaceMemberInput,
  updateMemberInput,
} from "../schema/inputs"
import { lockBody } from "./bodies"
import { raiseDrafts } from "./deaths"
import { askAboutLeaving } from "./leaving"
import { insertPerson } from "./new-person"
import { inDirectory } from "./open"
import { deleteUnusedPersons } from "./unused"

type Time = Pick<BodyMemberRow, "fromDay" | "untilDay">
type NewMember = Time & MemberPlace & { personId: string; name: string; listNumber?: number | null }

const KEPT = ["fromDay", "untilDay", "role", "rank", "category", "delegation"] as const

const memberRecord = (
  action: string,
  body: BodyHead,
  before: NewMember | null,
  after: NewMember | null,
): AuditRecord => {
  const shown = (member: NewMember | null) => member && { bodyName: body.name, ...pick(member, KEPT) }
  const { personId = "", name = "" } = after ?? before ?? {}
  return { action, subject: { kind: "person", id: personId, title: name }, before: shown(before), after: shown(after) }
}

/** Refuses days in the wrong order, and a second membership of one of these persons on the same day. */
async function checkTime(
  tx: Tx,
  bodyId: string,
  personIds: string[],
  { fromDay, untilDay }: Time,
  except = "",
): Promise<Outcome<null>> {
  if (untilDay !== null && untilDay < fromDay)
    return refuse({ code: "member_days_wrong", input: "untilDay", from: fromDay })
  const [other] = await memberRows(
    tx,
    {
      bodyId,
      id: { not: except },
      personId: { in: personIds },
      fromDay: { lte: untilDay ?? undefined },
      OR: [{ untilDay: null }, { untilDay: { gte: fromDay } }],
    },
    { take: 1 },
  )
  return other ? refuse({ code: "member_already", name: other.name }) : accept(null)
}

/** Makes these people members for `time` or their own, in their order, in the caller's transaction. Callers have locked the body. */
export async function insertMembers(
  tx: Tx,
  actor: Actor,
  body: BodyHead,
  people: readonly (Omit<NewMember, keyof Time> & { ownTime?: Time })[],
  time: Time,
): Promise<Outcome<null>> {
  const members = people.map((person) => ({ ...person, ...(person.ownTime ?? time) }))
  for (const same of groupedBy(members, ({ fromDay, untilDay }) => `${fromDay} ${untilDay}`).values()) {
    const checked = await checkTime(
      tx,
      body.id,
      same.map(({ personId }) => personId),
      same[0] ?? time,
    )
    if (!checked.ok) return checked
  }
  // Members without a rank are listed by id.
  const ids = members.map(newId).sort()
  const rows = members.map((member, at) => ({
    ...pick(member, KEPT),
    id: ids[at],
    listNumber: member.listNumber,
    bodyId: body.id,
    personId: member.personId,
  }))
  for (const part of inParts(rows)) await tx.bodyMember.createMany({ data: part })
  const records = members.map((member) => memberRecord("directory.member_add", body, null, member))
  for (const part of inParts(records)) await writeAudits(tx, actor, part)
  return accept(null)
}

/** Adds picked people to a body. Refusals: as `lockBody`, no_person_picked, no_such_person, member_already. */
export const addMembers = (actor: Actor, { bodyId, personIds, fromDay, ...place }: z.output<typeof addMembersInput>) =>
  inDirectory<Outcome<null>>(actor, async (tx) => {
    const body = await lockBody(tx, actor, bodyId, "keep")
    if (!body.ok) return body
    if (personIds.length === 0) return refuse({ code: "no_person_picked" })
    const found = await tx.person.findMany({ where: { id: { in: personIds }, AND: await joinablePersons(tx, actor) } })
    if (found.length !== new Set(personIds).size) return refuse({ code: "no_such_person" })
    const people = found
      .sort((a, b) => personIds.indexOf(a.id) - personIds.indexOf(b.id))
      .map(({ id, name }) => ({ ...place, rank: null, personId: id, name }))
    return insertMembers(tx, actor, body.value, people, { fromDay, untilDay: null })
  })

/** Runs `work` on a membership under the lock of its body. Refuses no_such_member, also in a body that the actor does not keep. */
const onMember = (
  actor: Actor,
  id: string,
  work: (tx: Tx, body: BodyHead, member: BodyMemberRow) => Promise<Outcome<null>>,
) =>
  inDirectory<Outcome<null>>(actor, async (tx) => {
    const row = await tx.bodyMember.findUnique({ where: { id }, select: { bodyId: true } })
    const body = row && (await lockBody(tx, actor, row.bodyId, "keep"))
    const [member] = await memberRows(tx, { id })
    return body?.ok && member ? work(tx, body.value, member) : refuse({ code: "no_such_member" })
  })

/** Changes a membership in the caller's transaction. Callers have locked the body. */
export async function changeMember(
  tx: Tx,
  actor: Actor,
  body: BodyHead,
  member: BodyMemberRow,
  change: Partial<Time & MemberPlace>,
): Promise<Outcome<null>> {
  const after = { ...member, ...change }
  const checked = await checkTime(tx, body.id, [member.personId], after, member.id)
  if (!checked.ok) return checked
  const { untilDay } = after
  const [unchangedUntil] = [untilDay, member.untilDay].flatMap((day) => day ?? []).sort()
  if (untilDay !== member.untilDay) await raiseDrafts(tx, [member.personId], unchangedUntil)
  if (untilDay !== null && (member.untilDay === null || untilDay < member.untilDay))
    await askAboutLeaving(tx, actor, body, { ...member, untilDay })
  await tx.bodyMember.update({ where: { id: member.id }, data: change })
  const action =
    member.untilDay === null && after.untilDay !== null ? "directory.member_end" : "directory.member_update"
  await writeAudit(tx, actor, memberRecord(action, body, member, after))
  return accept(null)
}

export const updateMember = (
  actor: Actor,
  { memberId, untilDay, ...change }: z.output<typeof updateMemberInput>,
  isCurrent?: Precondition,
) =>
  onMember(actor, memberId, async (tx, body, member) => {
    const current = await isCurrent?.(tx)
    if (current && !current.ok) return current
    return changeMember(tx, actor, body, member, { ...change, untilDay: untilDay || null })
  })

/** Ends a membership with its last day. The person and their records stay. */
export const endMember = (actor: Actor, { memberId, untilDay }: z.output<typeof endMemberInput>) =>
  onMember(actor, memberId, (tx, body, member) => changeMember(tx, actor, body, member, { untilDay }))

/** The member's time ends on the day before `fromDay`, and the successor takes their role, rank, 序号, category and delegation. */
export const replaceMember = (
  actor: Actor,
  { memberId, fromDay, personIds: [picked], person }: z.output<typeof replaceMemberInput>,
) =>
  onMember(actor, memberId, async (tx, body, member) => {
    if ((picked === undefined) === (person.name === "")) return refuse({ code: "successor_unclear" })
    const entered =
      picked === undefined ? await insertPerson(tx, actor, person) : accept(await personFor(actor, picked, tx))
    if (!entered.ok) return entered
    if (!entered.value) return refuse({ code: "no_such_person" })
    if (entered.value.id === member.personId) return refuse({ code: "member_already", name: member.name })
    // Somebody who has left already keeps their last day.
    const hasLeft = member.untilDay !== null && member.untilDay < fromDay
    const ended = hasLeft
      ? accept(null)
      : await changeMember(tx, actor, body, member, { untilDay: dayAfter(fromDay, -1) })
    if (!ended.ok) return ended
    const { listNumber } = await tx.bodyMember.findUniqueOrThrow({ where: { id: member.id } })
    const successor = { ...member, listNumber, personId: entered.value.id, name: entered.value.name }
    return insertMembers(tx, actor, body, [successor], { fromDay, untilDay: null })
  })

/** Deletes a membership in the caller's transaction, and the person if nothing else needs them. Callers have locked the body. */
export async function dropMember(tx: Tx, actor: Actor, body: BodyHead, member: BodyMemberRow): Promise<Outcome<null>> {
  await tx.bodyMember.delete({ where: { id: member.id } })
  await deleteUnusedPersons(tx, [member.personId])
  await writeAudit(tx, actor, memberRecord("directory.member_remove", body, member, null))
  return accept(null)
}

/** Deletes a membership that was entered by mistake. */
export const removeMember = (actor: Actor, { memberId }: z.output<typeof oneMemberInput>) =>
  onMember(actor, memberId, (tx, body, member) => dropMember(tx, actor, body, member))
