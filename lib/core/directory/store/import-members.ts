import { writeAudit } from "@/lib/core/audit/store"
import type { ImportPlan } from "@/lib/core/people/rules/import/plan"
import { PERSON_FIELDS } from "@/lib/core/people/schema/fields"
import { personData } from "@/lib/core/people/store/person-data"
import { writePersons } from "@/lib/core/people/store/write-import"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import type { Tx } from "@/lib/platform/db"
import { holdsOn, memberRows } from "../queries/bodies"
import { type MembersFile, plannedMembers } from "../queries/import-members"
import { officeDay } from "../queries/today"
import { isNumbered, renumbersAll } from "../rules/list-numbers"
import { PLACE_FIELDS, placeOfValues } from "../rules/member-values"
import type { BodyHead } from "../schema/body"
import { bodySubject, lockBody } from "./bodies"
import { changeMember, insertMembers } from "./members"
import { writeOfficePhones } from "./office-phones"
import { inDirectory } from "./open"
import { writeDetails } from "./people"

export type MembersImported = { created: number; updated: number; unchanged: number; errors: number }

export async function writeUpdates(
  tx: Tx,
  actor: Actor,
  body: BodyHead,
  { update }: ImportPlan,
): Promise<Outcome<null>> {
  const members = new Map((await memberRows(tx, { bodyId: body.id })).map((member) => [member.id, member]))
  for (const { row, person, changes } of update) {
    const own = PERSON_FIELDS.filter((field) => changes.some((change) => change.field === field))
    await writeDetails(tx, actor, person.personId, personData(person), pick(row.values, own))
    const member = members.get(person.id)
    if (!member || own.length === changes.length) continue
    const given = PLACE_FIELDS.filter((field) => row.given.has(field))
    const changed = await changeMember(
      tx,
      actor,
      body,
      member,
      placeOfValues({ ...person, ...pick(row.values, given) }),
    )
    if (!changed.ok) return changed
  }
  return accept(null)
}

/**
 * Stores the 序号 of those who are members already, and returns how many have another one. Null when the file is not the whole list:
 * the numbers of a supplement begin at 1 again.
 */
async function renumber(tx: Tx, body: BodyHead, plan: ImportPlan, now: Date): Promise<number | null> {
  const members = await tx.bodyMember.findMany({ where: { bodyId: body.id, OR: holdsOn(await officeDay(now, tx)).OR } })
  const numbers = new Map(plan.said.map(({ person, row }) => [person.id, row.values.listNumber]))
  if (!renumbersAll(plan, members)) return null
  const ids = members.filter(({ id, listNumber }) => listNumber !== numbers.get(id)).map(({ id }) => id)
  return tx.$executeRaw`
    UPDATE "BodyMember" member SET "listNumber" = given.number
    FROM unnest(${ids}::text[], ${ids.map((id) => numbers.get(id))}::int[]) AS given(id, number) WHERE member.id = given.id`
}

/**
 * Imports what the preview showed into a body. Members who are missing in the file stay. Refusals: those of the file, no_such_body,
 * import_changed_meanwhile, nothing_to_import, member_already.
 */
export const importMembers = (actor: Actor, input: MembersFile & { digest: string }, now: Date) =>
  inDirectory<Outcome<MembersImported>>(actor, async (tx) => {
    const body = await lockBody(tx, actor, input.bodyId, "keep")
    if (!body.ok) return body
    const planned = await plannedMembers(tx, actor, body.value, input, now)
    if (!planned.ok) return planned
    const { plan, digest, newPhones } = planned.value
    if (digest !== input.digest) return refuse({ code: "import_changed_meanwhile" })
    const done = {
      created: plan.create.length,
      updated: plan.rows.filter(({ status }) => status === "update").length,
      unchanged: plan.unchanged,
      errors: plan.errors,
    }
    const renumbered = await renumber(tx, body.value, plan, now)
    if (done.created + done.updated === 0) return refuse({ code: "nothing_to_import" })
    if (isNumbered(plan)) plan.create.sort((a, b) => a.values.listNumber - b.values.listNumber)
    const written = await writePersons(tx, actor, "", plan.create)
    const listed = plan.said.map(({ row, person }) => ({ row, personId: person.personId }))
    await writeOfficePhones(tx, actor, [...written, ...listed], newPhones)
    const people = written.map(({ personId, values }) => {
      const listNumber = renumbered === null ? undefined : values.listNumber
      return { ...placeOfValues(values), personId, name: values.name, listNumber }
    })
    const added = await insertMembers(tx, actor, body.value, people, { fromDay: input.fromDay, untilDay: null })
    const updated = added.ok ? await writeUpdates(tx, actor, body.value, plan) : added
    if (!updated.ok) return updated
    const after = { ...done, file: input.file.name }
    await writeAudit(tx, actor, { action: "directory.member_import", subject: bodySubject(body.value), after })
    return accept(done)
  })
