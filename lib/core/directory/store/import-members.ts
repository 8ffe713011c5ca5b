import type { Counts } from "@/lib/core/imports/schema/preview"
import { confirmImport } from "@/lib/core/imports/store/confirm"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import type { Tx } from "@/lib/platform/db"
import { memberRows } from "../queries/bodies"
import { type MembersFile, plannedMembers } from "../queries/import-members"
import type { DirectoryWrite } from "../rules/import-plan"
import { PLACE_FIELDS, placeOfValues } from "../rules/member-values"
import type { BodyHead } from "../schema/body"
import { lockBody } from "./bodies"
import { writeImportedPersons } from "./import-persons"
import { changeMember, insertMembers } from "./members"
import { inDirectory } from "./open"

async function writeMembers(
  tx: Tx,
  actor: Actor,
  body: BodyHead,
  writes: readonly DirectoryWrite[],
  fromDay: string,
): Promise<Outcome<null>> {
  const members = new Map((await memberRows(tx, { bodyId: body.id })).map((member) => [member.id, member]))
  const people = (await writeImportedPersons(tx, actor, writes))
    .filter(({ joins }) => joins)
    .map(({ personId, values, listNumber, joins }) => ({
      ownTime: { fromDay: joins?.fromDay ?? fromDay, untilDay: joins?.untilDay ?? null },
      ...placeOfValues(values),
      personId,
      name: values.name,
      listNumber: listNumber ?? undefined,
    }))
  const added = await insertMembers(tx, actor, body, people, { fromDay, untilDay: null })
  if (!added.ok) return added
  for (const { listed, values, changes, fromDay: start } of writes) {
    const member = members.get(listed?.id ?? "")
    const fields = PLACE_FIELDS.filter((field) => changes.some((change) => change.field === field))
    if (!listed || !member || (fields.length === 0 && start === undefined)) continue
    const place = placeOfValues({ ...listed, ...pick(values, fields) })
    const changed = await changeMember(tx, actor, body, member, { ...place, fromDay: start ?? member.fromDay })
    if (!changed.ok) return changed
  }
  const renumbered = writes.filter(({ listed, listNumber }) => listed && listNumber !== null)
  await tx.$executeRaw`
    UPDATE "BodyMember" member SET "listNumber" = given.number
    FROM unnest(${renumbered.map(({ listed }) => listed?.id)}::text[], ${renumbered.map(({ listNumber }) => listNumber)}::int[]) AS given(id, number)
    WHERE member.id = given.id`
  return accept(null)
}

/**
 * Imports what the preview showed into a body. Members who are missing in the file stay. `fromDay`: the first day of those who are new
 * and whose row gives none, or "" for since the body began.
 * Refusals: member_already, and as `lockBody`, `plannedMembers` and `confirmImport`.
 */
export const importMembers = (
  actor: Actor,
  input: MembersFile & { fromDay: string; digest: string },
  now: Date,
): Promise<Outcome<Counts>> =>
  inDirectory<Outcome<Counts>>(actor, async (tx) => {
    const body = await lockBody(tx, actor, input.bodyId, "keep")
    if (!body.ok) return body
    const planned = await plannedMembers(tx, actor, body.value, input, now)
    if (!planned.ok) return planned
    return confirmImport(tx, actor, { ...planned.value, owner: body.value.id }, input, (writes) =>
      writeMembers(tx, actor, body.value, writes, input.fromDay),
    )
  })
