import { plainOptions } from "@/lib/core/imports/rules/doubts"
import type { Judged } from "@/lib/core/imports/rules/judge"
import { joinKept, updateKept } from "@/lib/core/imports/rules/kept"
import { mainPhone } from "@/lib/core/imports/rules/kinds/phone"
import { type KnownPerson, PersonNames } from "@/lib/core/imports/rules/persons"
import { writtenIn } from "@/lib/core/imports/rules/row"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { Change, Shown } from "@/lib/core/imports/schema/preview"
import { nameKey, splitAnnotation } from "@/lib/core/names/rules/normalise"
import { BESIDE_NAME } from "@/lib/core/people/rules/import/entry"
import { type FileNote, listing } from "@/lib/kernel/file-note"
import { groupedBy } from "@/lib/kernel/grouped"
import { TEXT_FIELDS, TRANSPORT_TICKS, type Veteran, type VeteranDetails, veteranDetails } from "../../schema/veteran"
import { homeKey } from "../address"
import { areaAfterMove, isOnRoll } from "../roll"
import { deathIn } from "./death"
import { type Row, readDetails, saysDead } from "./details"
import { retirementIn, saysSpouse } from "./list"
import { splitMixed } from "./mixed"

const OF_PERSON = ["sex", "phone", "unit", "post"] as const
const OF_VETERAN = ["standing", "retirement", "bornOn", ...TEXT_FIELDS, ...TRANSPORT_TICKS, "doorMinutes"]
type Person = Pick<Veteran, "personId" | "name" | (typeof OF_PERSON)[number]>

export type RollSituation = Readonly<{
  today: string
  veterans: readonly Veteran[]
  /** Those of the directory whose names the file has, or nearly has. */
  persons: readonly (Person & { readonly isDead: boolean })[]
  /** The persons whose details the user may not change. */
  readOnly: ReadonlySet<string>
  /** The remarks by person; null when the user is not named for them. */
  health: ReadonlyMap<string, string> | null
  /** The name under which the directory knows a unit, by its other names. */
  units: ReadonlyMap<string, string>
  /** The person's own number, where the file gives a further one of theirs. */
  ownPhoneOf(person: { name: string; phone: string }): string
  missingGlyphs(text: string): readonly string[]
}>

/** What is written for one row. `personId` is null for somebody who is new, and `person` has only what is new of them. */
export type RollWrite = Readonly<{
  personId: string | null
  name: string
  joins: boolean
  person: Partial<Pick<Person, (typeof OF_PERSON)[number]>>
  details: VeteranDetails & { readonly keptColumns: KeptColumns }
  health: string
}>

const KNOWN = { key: "veteran_known", code: "veteran_known", options: plainOptions("yes", "otherPerson"), lasting: [] }

type Candidate = KnownPerson & { readonly person: Person; readonly isMember: boolean }

/** Tells who each row is: somebody on the roll, of the directory, or who has died or left. */
class Identities {
  readonly #names: PersonNames<Candidate>
  readonly #bearers: ReadonlyMap<string, readonly Candidate[]>
  readonly #rows: ReadonlyMap<string, readonly Row[]>
  readonly #gone: ReadonlyMap<string, readonly { phone: string; address: string; isDead: boolean }[]>

  constructor(rows: readonly Row[], { veterans, persons, today }: RollSituation) {
    const candidate = (person: Person, belongs: string[], isMember: boolean): Candidate => {
      const { personId: id, name, phone, unit, post } = person
      return {
        id,
        name,
        phone,
        belongs,
        label: [name, unit, post, ...belongs].filter(Boolean).join(" "),
        person,
        isMember,
      }
    }
    const living = veterans.filter((veteran) => isOnRoll(veteran, today))
    const former = veterans.filter((veteran) => veteran.memberId !== null && !isOnRoll(veteran, today))
    const taken = new Set(living.map(({ name }) => nameKey(name)))
    const formerIds = new Set(former.map(({ personId }) => personId))
    const others = persons.filter(({ personId, name }) => !formerIds.has(personId) && !taken.has(nameKey(name)))
    const all = [
      ...living.map((veteran) => candidate(veteran, [veteran.address, veteran.bornOn], true)),
      ...others.filter(({ isDead }) => !isDead).map((person) => candidate(person, [], false)),
    ]
    const gone = [
      ...former.map((veteran) => ({ ...veteran, isDead: veteran.diedOn !== null })),
      ...others.filter(({ isDead }) => isDead).map((person) => ({ ...person, address: "" })),
    ]
    this.#names = new PersonNames(
      all,
      rows.flatMap(({ values }) => values.name ?? []),
    )
    this.#bearers = groupedBy(all, ({ name }) => nameKey(name))
    this.#rows = groupedBy(rows, ({ values }) => nameKey(values.name ?? ""))
    this.#gone = groupedBy(gone, ({ name }) => nameKey(name))
  }

  memberNamed(name: string): Candidate | undefined {
    return this.#bearers.get(nameKey(name))?.find(({ isMember }) => isMember)
  }

  /** Somebody of this name who has died or left, unless the row gives another home or is about a member. */
  goneOf({ values: { address = "" } }: Row, name: string, phone: string): { isDead: boolean } | undefined {
    const member = this.memberNamed(name)
    const isSame = (other: { phone: string; address: string }): boolean =>
      (phone !== "" && phone === other.phone) || (address !== "" && homeKey(address) === homeKey(other.address))
    if (member && isSame({ phone: member.phone, address: member.belongs[0] ?? "" })) return undefined
    return this.#gone.get(nameKey(name))?.find((other) => isSame(other) || (address === "" && !member))
  }

  /** Null: somebody new. Undefined: the row waits. A name alone puts nobody of the directory on the roll. */
  find(row: Row, name: string, phone: string): Candidate | null | undefined {
    const bearers = this.#bearers.get(nameKey(name)) ?? []
    // Home and birth only tell namesakes apart, because people move.
    const hasNamesakes = bearers.length > 1 || (this.#rows.get(nameKey(name))?.length ?? 0) > 1
    const belongs = hasNamesakes ? [row.values.address, row.values.bornOn] : []
    const found = this.#names.find(row, "name", { name, phone, belongs })
    if (!found || found.isMember || bearers.length !== 1 || (phone !== "" && phone === found.phone)) return found
    const answer = row.ask("name", KNOWN, found.label)
    return answer === undefined ? undefined : answer === "yes" ? found : null
  }
}

function changesOf(
  before: Readonly<Record<string, unknown>>,
  after: Readonly<Record<string, unknown>>,
  fields: readonly string[],
): Change[] {
  const WORDS: Readonly<Record<string, string>> = { standing: "standings", retirement: "retirements", sex: "sexes" }
  const shown = (field: string, value: unknown): Shown =>
    typeof value === "boolean"
      ? { word: `importer.options.${value ? "yes" : "no"}` }
      : WORDS[field] && value
        ? { word: `veterans.${WORDS[field]}.${value}` }
        : String(value || "")
  return fields
    .filter((field) => field in after && before[field] !== after[field])
    .map((field) => ({
      label: { word: `veterans.fields.${field}` },
      from: shown(field, before[field]),
      to: shown(field, after[field]),
    }))
}

/** What a row says anew of the person. Details that are kept elsewhere stay. */
function personOf(
  row: Row,
  known: Person | undefined,
  written: Partial<Person>,
  situation: RollSituation,
): RollWrite["person"] {
  const news = Object.entries(written).filter(([field, value]) => value && value !== known?.[field as keyof Person])
  if (news.length === 0 || !situation.readOnly.has(known?.personId ?? "")) return Object.fromEntries(news)
  return row.note("name", "details_kept", "warning") ?? {}
}

/** The lines that the remarks lack. Who is not named for them imports none. */
function healthOf(row: Row, lines: readonly string[], personId: string, { health }: RollSituation): string {
  if (lines.length > 0 && !health) row.note("health", "health_not_named", "warning")
  const stored = health?.get(personId) ?? ""
  // A line may be stored without its heading.
  const isStored = (line: string): boolean =>
    stored.includes(line) || stored.split("\n").includes(line.replace(/^[^：]*：/u, ""))
  const added = health ? lines.filter((line) => !isStored(line)) : []
  if (added.length > 0) row.note("health", "health_added", "note")
  return added.join("\n")
}

/** Names those on the roll whom no record is about. The ones whose row was left out because it tells of their death stand apart. */
function missingNotes(missing: readonly Veteran[], goneRows: readonly Row[]): FileNote[] {
  const ofDead = groupedBy(
    goneRows.filter(({ problems }) => problems.some(({ data }) => deathIn(String(data?.value ?? "")) === "own")),
    (row) => nameKey(splitAnnotation(writtenIn(row, "name")).name),
  )
  const names = missing.map(({ name }) => name)
  const dead = names.filter((name) => ofDead.has(nameKey(name)))
  for (const name of new Set(dead))
    for (const row of ofDead.get(nameKey(name)) ?? []) row.note("name", "death_not_entered", "warning")
  return [
    ...listing("veterans_dead_on_roll", dead),
    ...listing(
      "veterans_missing",
      names.filter((name) => !dead.includes(name)),
    ),
  ]
}

/** Settles each row of a list. It brings back nobody who has died or left, enters no death, and a blank cell clears nothing. */
export function planRoll(
  rows: readonly Row[],
  situation: RollSituation,
  goneRows: readonly Row[],
): Judged<RollWrite[]> {
  const identities = new Identities(rows, situation)
  const veterans = new Map(situation.veterans.map((veteran) => [veteran.personId, veteran]))
  const firstRows = new Map<string, number>()
  const writes: RollWrite[] = []

  function leaveOut(row: Row, isDead: boolean): undefined {
    row.note("name", isDead ? "veteran_dead" : "veteran_left", "warning")
    return row.settle("skipped")
  }

  function settle(row: Row): undefined {
    if (row.values.name === undefined) return undefined
    splitMixed(row)
    const { name, annotation } = splitAnnotation(row.values.name)
    if (name === "") return row.note("name", "empty_name", "error")
    const phone = situation.ownPhoneOf({ name, phone: mainPhone(row.values.phone) ?? "" })
    const gone = identities.goneOf(row, name, phone)
    if (gone) return leaveOut(row, gone.isDead)
    const member = identities.memberNamed(name)
    // A blank cell says nothing of a member, and a surviving spouse has not retired from here.
    if (!member && !saysSpouse(`${row.values.standing} ${annotation}`)) row.need("retirement", { orNone: true })
    const read = readDetails(row, annotation)
    const stored = veterans.get(member?.id ?? "")
    const isDead = saysDead(row, read, stored ? [stored.remark, ...stored.keptColumns.map(({ text }) => text)] : [])
    if (isDead && !member) return leaveOut(row, true)
    const found = identities.find(row, name, phone)
    if (found === undefined) return undefined
    const key = found?.id ?? JSON.stringify([nameKey(name), phone, read.details.address, read.details.bornOn])
    const first = firstRows.get(key)
    firstRows.set(key, first ?? row.number)
    if (isDead) return found?.isMember ? row.note("name", "death_not_entered", "error") : leaveOut(row, true)
    if (first) row.note("name", "veteran_twice", "error", { row: first })
    if (row.isStopped) return undefined

    const {
      sex = /^[男女]/u.test(annotation) ? (annotation.startsWith("男") ? "MALE" : "FEMALE") : undefined,
      unit = "",
      post,
    } = row.values
    const isUnread = annotation.length > 1 && !saysSpouse(annotation) && !retirementIn(annotation)
    const beside = isUnread ? [{ heading: BESIDE_NAME, text: annotation }] : []
    for (const data of beside) row.note("name", "part_kept", "note", data)
    for (const char of found ? [] : situation.missingGlyphs(name))
      row.note("name", "rare_character", "warning", { char })
    const person = personOf(
      row,
      found?.person,
      { sex, phone, post, unit: situation.units.get(unit) ?? unit },
      situation,
    )
    const before = veterans.get(found?.id ?? "")
    const old = veteranDetails.parse(before ?? {})
    const details = { ...old, ...read.details }
    if (read.details.area === undefined) details.area = areaAfterMove(old, details)
    const own = updateKept(before?.keptColumns ?? [], joinKept(read.kept, beside))
    const health = healthOf(row, read.health, found?.id ?? "", situation)
    const changes = [
      ...(found ? changesOf(found.person, person, OF_PERSON) : []),
      ...(before ? [...changesOf(old, details, OF_VETERAN), ...own.changes] : []),
    ]
    const joins = !found?.isMember
    if (!joins && changes.length === 0 && health === "") return row.settle("unchanged")
    writes.push({
      personId: found?.id ?? null,
      name: found?.name ?? name,
      joins,
      person,
      details: { ...details, keptColumns: own.kept },
      health,
    })
    return row.settle(joins ? "create" : "update", changes)
  }

  for (const row of rows) settle(row)
  const missing = situation.veterans.filter(
    (veteran) => isOnRoll(veteran, situation.today) && !firstRows.has(veteran.personId),
  )
  return { writes, notes: missingNotes(missing, goneRows) }
}
