import { type ImportInput, type Planned, planImport } from "@/lib/core/imports/queries/plan"
import type { Judged } from "@/lib/core/imports/rules/judge"
import type { Preview } from "@/lib/core/imports/schema/preview"
import type { PersonRow } from "@/lib/core/people/rules/import/columns"
import { entriesOf } from "@/lib/core/people/rules/import/entry"
import { takePostsAsRoles } from "@/lib/core/people/rules/import/role"
import { groupKindOf } from "@/lib/core/people/schema"
import { BLANK_PERSON } from "@/lib/core/people/schema/fields"
import { personData } from "@/lib/core/people/store/person-data"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import { db, type Tx } from "@/lib/platform/db"
import { MEMBERS } from "../rules/import-lists"
import { type DirectoryWrite, planMembers } from "../rules/import-plan"
import { valuesOfPlace } from "../rules/member-values"
import type { BodyHead } from "../schema/body"
import { bodyFor, holdsOn } from "./bodies"
import { type BodyMembers, directorySituation } from "./import-situation"
import { officeDay } from "./today"

/** `fromDay`: the first day of those who are new and whose row gives none. Without one they are members since the body began. */
export type MembersFile = ImportInput & { readonly bodyId: string; readonly fromDay?: string }

/** A body's members who have not left, as the import of people reads a list. */
async function membersOf(tx: Tx, bodyId: string, today: string): Promise<BodyMembers> {
  const members = await tx.bodyMember.findMany({
    where: { bodyId, OR: holdsOn(today).OR },
    include: { person: true },
    orderBy: { id: "asc" },
  })
  const existing = members.map((member) => ({
    ...BLANK_PERSON,
    ...personData(member.person),
    ...valuesOfPlace(member),
    listNumber: member.listNumber ?? 0,
    id: member.id,
    personId: member.personId,
  }))
  const delegations = new Map(
    members
      .filter(({ delegation }) => delegation)
      .map((member) => [`${groupKindOf(member.category)} ${member.delegation}`, member]),
  )
  const groups = [...delegations].map(([id, { category, delegation: name }], position) => ({
    id,
    kind: groupKindOf(category),
    name,
    shortName: name,
    position,
  }))
  return { bodyId, existing, groups }
}

/** Compares a file with a body as stored in `tx`. `newTermOn`: it is the list of a term that begins on this day.
 * Callers check the right. Refuses as `planImport`. */
export async function plannedMembers(
  tx: Tx,
  actor: Actor,
  body: BodyHead,
  input: MembersFile,
  now: Date,
  newTermOn?: string,
): Promise<Outcome<Planned<DirectoryWrite[]>>> {
  const members = await membersOf(tx, body.id, newTermOn ? dayAfter(newTermOn, -1) : await officeDay(now, tx))
  const stored = await tx.bodyMember.findMany({ where: { bodyId: body.id }, orderBy: { id: "asc" } })
  const terms = {
    byPerson: groupedBy(stored, ({ personId }) => personId),
    usualDay: newTermOn ?? input.fromDay ?? "",
    isNewTerm: newTermOn !== undefined,
  }
  const isStaff = body.kind === "staff"
  const category = isStaff ? "STAFF" : "DEPUTY"
  const isStated = !terms.isNewTerm || members.existing.some((member) => member.category !== category)
  async function judge(rows: readonly PersonRow[]): Promise<Judged<DirectoryWrite[]>> {
    const entries = entriesOf(rows, { category, isStated })
    if (!isStaff) takePostsAsRoles(entries)
    const judged = planMembers(entries, await directorySituation(tx, actor, entries, members), terms)
    const undated = judged.writes.filter(({ joins }) => joins && !joins.fromDay)
    const starts = [...groupedBy(undated, ({ joins }) => joins?.fromDay ?? terms.usualDay)].map(([day, same]) => ({
      code: day ? "members_from" : "members_from_start",
      data: { count: same.length, day },
    }))
    return { ...judged, notes: [...judged.notes, ...starts] }
  }
  return planImport(tx, { list: MEMBERS, context: { groups: members.groups, hasGroups: true }, judge }, input)
}

/** What importing a file into a body would do. Refusals: no_such_body, and as `planImport`. */
export async function previewMembers(actor: Actor, input: MembersFile, now: Date): Promise<Outcome<Preview>> {
  const body = await bodyFor(actor, input.bodyId)
  if (!body) return refuse({ code: "no_such_body" })
  const planned = await plannedMembers(db(), actor, body, input, now)
  return planned.ok ? accept(planned.value.preview) : planned
}

/** previewMembers for the way to the browser. */
export const encodedMembersPreview = async (...input: Parameters<typeof previewMembers>) =>
  encodeOutcome(await previewMembers(...input))
