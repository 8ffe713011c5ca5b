import { mergeRecord } from "@/lib/core/directory/schema/merge"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Erased } from "@/lib/kernel/tables/erased"
import type { Tx } from "@/lib/platform/db"
import { escapeLike } from "@/lib/platform/like"
import { ERASURES } from "@/lib/workflows/nouns/answers/erasure"
import { formerPlaces, loadHandOverEvents } from "./former-places"
import type { WholePerson } from "./person"

/** A shorter phone number or address says nothing in a text. */
const SHORTEST_DETAIL = 6

const telling = (details: readonly (string | null)[]): string[] =>
  [...new Set(details)].filter((detail): detail is string => detail !== null && detail.length >= SHORTEST_DETAIL)

/** What the audit log knows of a record of a person, or of a place on a list. */
type Logged = {
  id: string
  kind: string
  eventId: string | null
  title: string
  phones: (string | null)[]
  emails: (string | null)[]
}

/** The entries about these ids, and about deleted records with one of these names. */
const loggedOf = (tx: Tx, ids: readonly string[], names: readonly string[]): Promise<Logged[]> => tx.$queryRaw`
  SELECT DISTINCT "subjectId" AS id, "subjectKind" AS kind, "eventId", "subjectTitle" AS title,
    ARRAY[before->>'phone', "after"->>'phone'] AS phones, ARRAY[before->>'email', "after"->>'email'] AS emails
  FROM "AuditEntry" entry WHERE "subjectKind" IN ('person', 'participation') AND erased IS NULL
    AND ("subjectId" = ANY(${[...ids]}) OR "subjectTitle" = ANY(${[...names]})
      AND NOT EXISTS (SELECT FROM "Person" WHERE id = entry."subjectId")
      AND NOT EXISTS (SELECT FROM "Participation" WHERE id = entry."subjectId"))`

/** Everything by which a person is or was known. */
type Traces = {
  /** One for the person's name, and one for each other name of a record that was merged into theirs. */
  readonly aliases: readonly [Erased, ...Erased[]]
  /** The ids of their record, and of those that were merged into it or deleted. */
  readonly personIds: readonly string[]
  /** The events on whose lists one of those stands or stood. */
  readonly eventIds: readonly string[]
  /** Their present phone and email address, whoever else has them too. */
  readonly details: readonly string[]
  /** The addresses that are not theirs. */
  readonly otherHomes: readonly string[]
}

/**
 * A deleted record counts as the person's when it had their name, and either nobody else has that name or it had their phone or email
 * address. `knowsFormer`: the participations already include the places that only published versions still have.
 */
export async function tracesOf(
  tx: Tx,
  { personId, participations }: WholePerson,
  { pseudonym, knowsFormer }: { pseudonym: string; knowsFormer: boolean },
): Promise<Traces> {
  const person = await tx.person.findUniqueOrThrow({ where: { id: personId } })
  const merges = await tx.personMerge.findMany({ where: { keptId: personId } })
  const records = [person, ...merges.map(({ record }) => mergeRecord.parse(record).person)]
  const names = [...new Set(records.map(({ name }) => name))]
  const others = await tx.person.findMany({
    where: { id: { not: personId }, OR: names.map((name) => ({ name: { contains: escapeLike(name) } })) },
    select: { name: true },
  })
  const isShared = (name: string): boolean => name.length < 2 || others.some((other) => other.name === name)
  const ownOnly = async (details: readonly (string | null)[]): Promise<string[]> => {
    const known = { in: telling(details) }
    const holders = await tx.person.findMany({
      where: { id: { not: personId }, OR: [{ phone: known }, { email: known }] },
    })
    const further = await tx.otherPhone.findMany({ where: { personId: { not: personId }, phone: known } })
    const shared = [...holders.flatMap(({ phone, email }) => [phone, email]), ...further.map(({ phone }) => phone)]
    return known.in.filter((detail) => !shared.includes(detail))
  }
  const { contactPhone } = await officeSettingsOf(tx)
  const otherPhones = await tx.otherPhone.findMany({ where: { personId, phone: { not: contactPhone } } })

  const recordIds = [personId, ...merges.map(({ goneId }) => goneId)]
  const places = [...participations, ...(await formerPlaces(knowsFormer ? recordIds.slice(1) : recordIds, tx))]
  const handedOver = await loadHandOverEvents(recordIds, tx)
  const links = await tx.standingLink.findMany({ where: { personId }, select: { id: true } })
  const known = [...recordIds, ...[...places, ...links].map(({ id }) => id)]
  const marks = await ownOnly(records.flatMap(({ phone, email }) => [phone, email]))
  const isTheirs = ({ id, title, phones, emails }: Logged): boolean =>
    known.includes(id) || !isShared(title) || marks.some((mark) => phones.includes(mark) || emails.includes(mark))
  const logged = [...groupedBy(await loggedOf(tx, known, names), ({ id }) => id).values()]
    .filter((entries) => entries.some(isTheirs))
    .flat()

  const homes = []
  for (const erasure of Object.values(ERASURES))
    if (erasure.homes) homes.push(await erasure.homes(tx, { personId, name: person.name }))
  const otherHomes = homes.flatMap((found) => found.others)
  const common = {
    ids: new Set([...known, ...logged.map(({ id }) => id)]),
    pseudonym,
    phones: await ownOnly([
      ...[...records, ...otherPhones].map(({ phone }) => phone),
      ...logged.flatMap(({ phones }) => phones),
    ]),
    emails: await ownOnly([...records.map(({ email }) => email), ...logged.flatMap(({ emails }) => emails)]),
    homes: telling(homes.flatMap(({ own }) => own)).filter((home) => !otherHomes.some((other) => other.includes(home))),
    unitAndPost: `${person.unit} ${person.post}`,
  }
  const aliasOf = (name: string): Erased => ({
    ...common,
    name,
    shared: isShared(name),
    longerNames: others.map((other) => other.name).filter((longer) => longer !== name && longer.includes(name)),
  })
  return {
    aliases: [aliasOf(person.name), ...names.slice(1).map(aliasOf)],
    personIds: [...new Set([...recordIds, ...logged.filter(({ kind }) => kind === "person").map(({ id }) => id)])],
    eventIds: [...new Set([...places, ...handedOver, ...logged].map(({ eventId }) => eventId))].filter(
      (id) => id !== null,
    ),
    details: telling([person.phone, person.email]),
    otherHomes,
  }
}
