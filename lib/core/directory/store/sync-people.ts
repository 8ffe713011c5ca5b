import { nameKey } from "@/lib/core/names/rules/normalise"
import { joinablePersons, personsNamed } from "@/lib/core/people/queries/joinable"
import { unitsByOtherName } from "@/lib/core/people/queries/unit-names"
import { cleanValues } from "@/lib/core/people/rules/clean"
import { BLANK_PERSON } from "@/lib/core/people/schema/fields"
import { personData } from "@/lib/core/people/store/person-data"
import type { Person } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { mayOpenDirectory } from "../policy"
import { readOnlyPersons } from "../queries/person"
import type { PersonDetails } from "../schema/inputs"
import { lockBody } from "./bodies"
import { insertMembers } from "./members"
import { otherContacts, usualPlace, writeDetailsOfAll } from "./people"

/** What is left out stays as it is. */
type Given = Partial<PersonDetails> & { name: string }

type SyncInput = {
  /** Whoever has never been its member joins it. Without one, new people go on the list of other contacts. */
  readonly bodyId?: string
  /** `personId`: whom the other system knows the row to be. */
  readonly rows: readonly { personId?: string; details: Given }[]
  /** Of these persons, those whom the other system knows as somebody else. */
  readonly spokenFor: (personIds: string[]) => Promise<ReadonlySet<string>>
}

export type SyncedPerson = { id: string; result: "created" | "updated" | "unchanged" }

/** `changes`: the row says something else than `before`. */
type Line = { id: string; before?: Person; details: Given; changes: boolean }

/** The namesake who is meant: the one with the same phone, or else the only one of the same unit whose phone does not say otherwise. */
function meantBy({ phone, unit }: Given, namesakes: readonly Person[]): Person | undefined {
  const colleagues = namesakes.filter((other) => unit && other.unit === unit && !(phone && other.phone))
  return (
    namesakes.find((other) => phone && other.phone === phone) ?? (colleagues.length === 1 ? colleagues[0] : undefined)
  )
}

async function linesOf(tx: Tx, actor: Actor, { rows, spokenFor }: SyncInput): Promise<Outcome<Line[]>> {
  const ids = rows.flatMap(({ personId }) => personId ?? [])
  const stored = await tx.person.findMany({ where: { id: { in: ids }, AND: await joinablePersons(tx, actor) } })
  const byId = new Map(stored.map((person) => [person.id, person]))
  const named = await personsNamed(
    tx,
    actor,
    rows.map(({ details }) => details.name),
  )
  const byName = groupedBy(named, ({ name }) => nameKey(name))
  const taken = new Set(await spokenFor(named.map(({ id }) => id)))
  const phones = new Set(named.map(({ name, phone }) => `${name} ${phone}`))
  const units = await unitsByOtherName(tx)
  const lines: Line[] = []
  for (const [row, { personId, details: given }] of rows.entries()) {
    const cleaned = cleanValues(given.unit ? { ...given, unit: units.get(given.unit) ?? given.unit } : given)
    if (!cleaned.ok) return refuse({ ...cleaned.refusal, row })
    const details = cleaned.value
    const free = (byName.get(nameKey(details.name)) ?? []).filter(({ id }) => !taken.has(id))
    const before = personId ? byId.get(personId) : meantBy(details, free)
    if (personId && !before) return refuse({ code: "no_such_person", row })
    const { name, phone = before?.phone } = details
    const isNewPair = phone && (name !== before?.name || phone !== before.phone)
    if (isNewPair && phones.has(`${name} ${phone}`)) return refuse({ code: "person_known", name, row })
    phones.add(`${name} ${phone}`)
    if (before) taken.add(before.id)
    const old = new Map(Object.entries(before ?? {}))
    const changes = before !== undefined && Object.entries(details).some(([field, value]) => old.get(field) !== value)
    lines.push({ id: before?.id ?? newId(), before, details, changes })
  }
  return accept(lines)
}

/**
 * Makes the directory say of these people what another system says, in the caller's transaction, with the checks and records of
 * entering and changing one. Refusals: not_allowed, no_such_body, and with the `row` no_such_person, person_known, details_elsewhere,
 * name_empty, phone_wrong.
 */
export async function syncPersons(tx: Tx, actor: Actor, input: SyncInput): Promise<Outcome<SyncedPerson[]>> {
  if (!mayOpenDirectory(actor)) return refuse({ code: "not_allowed" })
  const chosen = input.bodyId ? await lockBody(tx, actor, input.bodyId, "keep") : null
  if (chosen && !chosen.ok) return chosen
  const planned = await linesOf(tx, actor, input)
  if (!planned.ok) return planned
  const lines = planned.value
  const changed = lines.flatMap(({ id, before, details, changes }) =>
    before && changes ? { personId: id, before: personData(before), change: details } : [],
  )
  const readOnly = await readOnlyPersons(
    tx,
    actor,
    changed.map(({ personId }) => personId),
  )
  const row = lines.findIndex(({ id }) => readOnly.has(id))
  if (row >= 0) return refuse({ code: "details_elsewhere", name: lines[row]?.before?.name, row })
  await writeDetailsOfAll(tx, actor, changed)
  const fresh = lines.filter(({ before }) => !before)
  await tx.person.createMany({
    data: fresh.map(({ id, details }) => ({ ...personData(BLANK_PERSON), ...details, id })),
  })
  const members = chosen
    ? await tx.bodyMember.findMany({
        where: { bodyId: input.bodyId, personId: { in: lines.map(({ id }) => id) } },
        select: { personId: true },
      })
    : []
  const memberIds = new Set(members.map(({ personId }) => personId))
  const joining = new Map(
    (chosen ? lines : fresh).filter(({ id }) => !memberIds.has(id)).map(({ id, details }) => [id, details.name]),
  )
  if (joining.size > 0) {
    const body = chosen ?? (await otherContacts(tx, actor))
    if (!body.ok) return body
    const people = [...joining].map(([personId, name]) => ({ personId, name, ...usualPlace(body.value) }))
    const added = await insertMembers(tx, actor, body.value, people, { fromDay: "", untilDay: null })
    if (!added.ok) return added
  }
  return accept(
    lines.map(({ id, before, changes }) => ({
      id,
      result: before ? (changes || joining.has(id) ? "updated" : "unchanged") : "created",
    })),
  )
}
