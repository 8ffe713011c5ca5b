import type { z } from "zod"
import { removeDeath, writeDeath } from "@/lib/core/directory/store/deaths"
import { insertPerson } from "@/lib/core/directory/store/new-person"
import { normaliseName } from "@/lib/core/names/rules/normalise"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { veteransOf } from "../queries/roll"
import { isSurvivor } from "../rules/roll"
import { type deathInput, type oneVeteranInput, type Veteran, veteranDetails } from "../schema/veteran"
import { settleHousehold } from "./household"
import { type OpenRoll, onVeteran } from "./open"
import { tellTeams } from "./tell"
import { dropVeteran, enrol, hasRecords, moveOnRoll, writeVeteran } from "./veterans"

type DeathInput = z.output<typeof deathInput>

/** Puts the surviving spouse on the roll, at the same address, unless they are on it. */
async function keepSpouse(
  open: OpenRoll,
  late: Veteran,
  { spouseName, spousePhone: phone }: DeathInput,
): Promise<Outcome<null>> {
  const { tx, actor } = open
  const name = normaliseName(spouseName)
  const namesakes = await veteransOf(tx, { name })
  if (namesakes.some((other) => isSurvivor({ ...late, spouse: name }, other, phone, open.today))) return accept(null)
  const person = await insertPerson(tx, actor, {
    name,
    phone,
    sex: null,
    ethnicity: "",
    unit: "",
    post: "",
    email: "",
    namesake: true,
  })
  if (!person.ok)
    return refuse({ ...person.refusal, input: person.refusal.code === "phone_wrong" ? "spousePhone" : "spouseName" })
  const personId = person.value.id
  const added = await enrol(open, [{ personId, name: person.value.name }])
  if (!added.ok) return added
  const shared = pick(late, ["address", "area", "household", "papers"])
  await writeVeteran(tx, personId, veteranDetails.parse({ ...shared, standing: "spouse", spouse: late.name }))
  const { id: survivorMemberId } = await tx.bodyMember.findFirstOrThrow({ where: { personId } })
  const link = { survivorMemberId }
  await tx.veteran.upsert({
    where: { personId: late.personId },
    create: { ...link, personId: late.personId },
    update: link,
  })
  return accept(null)
}

/**
 * Enters a death, or corrects its day. The person leaves every open round, their cars are released, and the appointments of their
 * household go ahead or are put off. Refuses death_in_future.
 */
export const recordDeath = (actor: Actor, input: DeathInput, now: Date) =>
  onVeteran<null>(actor, input.personId, now, async (open, veteran) => {
    if (input.day > open.today) return refuse({ code: "death_in_future", input: "day" })
    if (veteran.diedOn !== input.day) await writeDeath(open.tx, actor, veteran, input.day)
    if (veteran.diedOn === null) {
      await tellTeams(open, veteran, "died")
      const settled = await settleHousehold(open, veteran, input)
      if (!settled.ok) return settled
    }
    return input.spouseName === "" ? accept(null) : keepSpouse(open, veteran, input)
  })

/**
 * Takes back a death that was entered by mistake: the person is where they were in every round, and their cars are asked for again. A
 * spouse who came on the roll with it goes again, or is only taken off it once something has been recorded of them.
 */
export const takeBackDeath = (actor: Actor, { personId }: z.output<typeof oneVeteranInput>, now: Date) =>
  onVeteran<null>(actor, personId, now, async (open, veteran) => {
    const { tx } = open
    if (veteran.diedOn === null) return accept(null)
    await removeDeath(tx, actor, veteran)
    await tellTeams(open, veteran, "alive")
    const { survivorMemberId = "" } = (await tx.veteran.findUnique({ where: { personId } })) ?? {}
    await tx.veteran.updateMany({ where: { personId }, data: { survivorMemberId: "" } })
    const [spouse] = await veteransOf(tx, { memberships: { some: { id: survivorMemberId } } })
    if (!spouse || spouse.diedOn) return accept(null)
    if (await hasRecords(tx, spouse.personId)) return moveOnRoll(open, spouse, false)
    await dropVeteran(open, spouse)
    return accept(null)
  })
