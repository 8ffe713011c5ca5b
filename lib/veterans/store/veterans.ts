import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { isOutdated } from "@/lib/core/audit/store/overwrites"
import { memberRows } from "@/lib/core/directory/queries/bodies"
import { readOnlyPersons } from "@/lib/core/directory/queries/person"
import { changeMember, insertMembers } from "@/lib/core/directory/store/members"
import { insertPerson } from "@/lib/core/directory/store/new-person"
import { writeDetails } from "@/lib/core/directory/store/people"
import { deleteUnusedPersons } from "@/lib/core/directory/store/unused"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { cleanValues } from "@/lib/core/people/rules/clean"
import { personData } from "@/lib/core/people/store/person-data"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { dayAfter } from "@/lib/kernel/when/days"
import type { Tx } from "@/lib/platform/db"
import { areaAfterMove, birthOf, isOnRoll } from "../rules/roll"
import {
  type knownVeteransInput,
  MOST_VETERANS,
  type oneVeteranInput,
  type onRollInput,
  type Veteran,
  type VeteranDetails,
  veteranDetails,
  type veteranInput,
} from "../schema/veteran"
import { type OpenRoll, onRoll, onVeteran, personSubject } from "./open"
import { syncRides } from "./rides"

type VeteranInput = z.output<typeof veteranInput>

export const writeVeteran = (
  tx: Tx,
  personId: string,
  details: VeteranDetails & { keptColumns?: KeptColumns },
): Promise<unknown> =>
  tx.veteran.upsert({
    where: { personId },
    create: { ...details, personId, revision: 1 },
    update: { ...details, revision: { increment: 1 } },
  })

/** Makes these people members of the roll. Refusals: roll_full, veteran_dead, member_already. */
export async function enrol(
  { tx, actor, body }: OpenRoll,
  people: readonly Pick<Veteran, "personId" | "name">[],
): Promise<Outcome<null>> {
  if ((await tx.bodyMember.count({ where: { bodyId: body.id } })) + people.length > MOST_VETERANS)
    return refuse({ code: "roll_full", most: MOST_VETERANS })
  const dead = await tx.person.findFirst({
    where: { id: { in: people.map(({ personId }) => personId) }, death: { isNot: null } },
  })
  if (dead) return refuse({ code: "veteran_dead", name: dead.name })
  const members = people.map(({ personId, name }) => ({
    personId,
    name,
    role: "",
    rank: null,
    category: "INVITED" as const,
    delegation: "",
  }))
  return insertMembers(tx, actor, body, members, { fromDay: "", untilDay: null })
}

/** The details of a form as they are stored. Refusals: birth_unread, and as `cleanValues`, each at its field. */
function readForm(input: VeteranInput, today: string) {
  const bornOn = birthOf(input.bornOn)
  if (bornOn === null || bornOn > today) return refuse({ code: "birth_unread", input: "bornOn" })
  const person = cleanValues(pick(input, ["name", "phone", "sex", "post"]))
  if (!person.ok) return refuse({ ...person.refusal, input: person.refusal.code === "name_empty" ? "name" : "phone" })
  return accept({ person: person.value, details: { ...veteranDetails.parse(input), bornOn } })
}

const addVeteran = (actor: Actor, input: VeteranInput, now: Date) =>
  onRoll<{ personId: string }>(actor, now, async (open) => {
    const read = readForm(input, open.today)
    if (!read.ok) return read
    const person = await insertPerson(open.tx, actor, { ...input, ethnicity: "", unit: "", email: "" })
    if (!person.ok) return person
    const { id: personId, name } = person.value
    const added = await enrol(open, [{ personId, name }])
    if (!added.ok) return added
    await writeVeteran(open.tx, personId, read.value.details)
    return accept({ personId })
  })

const changeVeteran = (actor: Actor, input: VeteranInput, now: Date) =>
  onVeteran<{ personId: string }>(actor, input.personId, now, async ({ tx, today }, veteran) => {
    const { personId, name } = veteran
    const read = readForm(input, today)
    if (!read.ok) return read
    if (await isOutdated(tx, personSubject(veteran), veteran.revision, input.revision))
      return refuse({ code: "changed_meanwhile" })
    const { person, details } = read.value
    const differs = (["name", "phone", "sex", "post"] as const).some((field) => person[field] !== veteran[field])
    if (differs && (await readOnlyPersons(tx, actor, [personId])).size > 0)
      return refuse({ code: "details_elsewhere", name })
    await writeDetails(
      tx,
      actor,
      personId,
      personData(await tx.person.findUniqueOrThrow({ where: { id: personId } })),
      person,
    )
    await writeVeteran(tx, personId, { ...details, area: areaAfterMove(veteran, details) })
    // Readers of the audit log need not keep the roll, so it does not say where anybody lives.
    const action = details.address === veteran.address ? "veterans.update" : "veterans.move"
    await writeAudit(tx, actor, { action, subject: personSubject(veteran) })
    return accept({ personId })
  })

/** Enters a veteran or changes them. Refusals: as `readForm`, `insertPerson` and `enrol`; changed_meanwhile, details_elsewhere. */
export const saveVeteran = (actor: Actor, input: VeteranInput, now: Date) =>
  (input.personId ? changeVeteran : addVeteran)(actor, input, now)

/** Puts people of the directory on the roll. Refusals: no_person_picked, no_such_person, as `enrol`. */
export const addKnownVeterans = (actor: Actor, { personIds }: z.output<typeof knownVeteransInput>, now: Date) =>
  onRoll<null>(actor, now, async (open) => {
    if (personIds.length === 0) return refuse({ code: "no_person_picked" })
    const found = await open.tx.person.findMany({
      where: { id: { in: personIds }, AND: await joinablePersons(open.tx, actor) },
    })
    if (found.length !== new Set(personIds).size) return refuse({ code: "no_such_person" })
    return enrol(
      open,
      found.map(({ id, name }) => ({ personId: id, name })),
    )
  })

/** Takes somebody off the roll from today, or puts them back. All that is known of them stays. Refuses veteran_dead. */
export async function moveOnRoll(open: OpenRoll, veteran: Veteran, wanted: boolean): Promise<Outcome<null>> {
  const { tx, actor, body, today } = open
  if (veteran.diedOn) return refuse({ code: "veteran_dead", name: veteran.name })
  if (isOnRoll(veteran, today) === wanted) return accept(null)
  const [member] = await memberRows(tx, { id: veteran.memberId ?? "" })
  if (!member) return enrol(open, [veteran])
  const untilDay = wanted ? null : dayAfter(today, -1)
  const fromDay = untilDay && member.fromDay > untilDay ? untilDay : member.fromDay
  return changeMember(tx, actor, body, member, { fromDay, untilDay })
}

export const setOnRoll = (actor: Actor, input: z.output<typeof onRollInput>, now: Date) =>
  onVeteran<null>(actor, input.personId, now, (open, veteran) => moveOnRoll(open, veteran, input.onRoll))

/** Whether a round or a task records something of a person, which only erasure may destroy. */
export const hasRecords = async (tx: Tx, personId: string): Promise<boolean> =>
  (await tx.roundStop.count({ where: { personId, OR: [{ result: { not: "" } }, { counted: true }] } })) > 0 ||
  (await tx.veteranWish.count({ where: { personId } })) > 0

/** Deletes all that the roll has of a person, and the person if nothing else needs them. */
export async function dropVeteran({ tx, actor, body, now }: OpenRoll, veteran: Veteran): Promise<void> {
  const { personId } = veteran
  await tx.roundStop.deleteMany({ where: { personId } })
  await syncRides(tx, actor, now)
  await tx.healthRemark.deleteMany({ where: { personId } })
  await tx.veteran.deleteMany({ where: { personId } })
  await tx.bodyMember.deleteMany({ where: { personId, bodyId: body.id } })
  await deleteUnusedPersons(tx, [personId])
  await writeAudit(tx, actor, { action: "veterans.delete", subject: personSubject(veteran) })
}

/** Deletes somebody who was entered by mistake. Refuses veteran_has_records, also for a death, which would be out of reach afterwards. */
export const deleteVeteran = (actor: Actor, { personId }: z.output<typeof oneVeteranInput>, now: Date) =>
  onVeteran<null>(actor, personId, now, async (open, veteran) => {
    if (veteran.diedOn || (await hasRecords(open.tx, personId)))
      return refuse({ code: "veteran_has_records", name: veteran.name })
    await dropVeteran(open, veteran)
    return accept(null)
  })
