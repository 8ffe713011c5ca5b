import type { Participant } from "@/lib/core/people/schema"
import type { MeetingPlan, ScopeItem, ScopeRole } from "../../schema"
import { itemsIn, linkAsBefore, type NameOf } from "../import/billed"
import { resolveScope } from "../resolve"
import type { RosterIndex } from "../roster-index"
import { plainWord, sameItem } from "../scope-words"
import { billingOf, sessionPeople } from "../session-people"
import type { ProgrammeFormat, ProgrammePerson } from "./programme"

/** The roles each format contains. An import does not change other roles. */
export const ROLES_OF: Readonly<Record<ProgrammeFormat, readonly ScopeRole[]>> = {
  "frab-xml": ["SPEAK"],
  "frab-json": ["SPEAK"],
  "events-json": ["ATTEND", "CHAIR"],
  ics: ["ATTEND", "CHAIR"],
}

export type MatchedPeople = {
  scopes: readonly ScopeItem[]
  /** Names that are not on the roster. Kept as text. */
  unknown: readonly string[]
  /** Names that several people have. Kept as text, to be resolved by hand. */
  ambiguous: readonly { name: string; count: number }[]
}

export type NameIndex = ReadonlyMap<string, readonly string[]>

/** Participation ids by normalised name. */
export function nameIndex(participants: readonly Participant[]): NameIndex {
  const index = new Map<string, string[]>()
  for (const { id, name } of participants) {
    const key = plainWord(name)
    index.set(key, [...(index.get(key) ?? []), id])
  }
  return index
}

export const namesInRoster =
  ({ people, numberOf }: RosterIndex): NameOf =>
  (id) =>
    people[numberOf.get(id) ?? -1]?.name

const isSingle = (item: ScopeItem): boolean => item.kind === "PERSON" || item.kind === "TEXT"

/**
 * The scope of a meeting after an import. Single people in the roles of the format come from the file; everything else
 * (delegations, categories, other roles) stays. People already covered by what stays are not listed again. `people`
 * null: the file names nobody, and nothing changes.
 */
export function matchPeople(
  people: readonly ProgrammePerson[] | null,
  format: ProgrammeFormat,
  found: MeetingPlan | undefined,
  names: NameIndex,
  roster: RosterIndex,
  choose?: (ids: readonly string[]) => string | undefined,
): MatchedPeople {
  const before = found?.scopes ?? []
  if (people === null) return { scopes: before, unknown: [], ambiguous: [] }
  const roles = ROLES_OF[format]
  const kept = before.filter((item) => !(isSingle(item) && roles.includes(item.role)))
  // Somebody who attends is listed again as a speaker. Exports list chairs as speakers, and they stay chairs.
  const leading = kept.filter((item) => billingOf(item) !== null)
  const covered = resolveScope(roles.includes("SPEAK") ? leading : kept, roster)
  const present = resolveScope(before, roster)
  const nameOf = namesInRoster(roster)
  const billedOtherwise = found ? sessionPeople({ ...found, scopes: kept }, nameOf).map(({ name }) => name) : []
  const speaking = itemsIn(before, "speaker").map(({ participationId, ref }) =>
    participationId ? nameOf(participationId) : ref,
  )
  const unknown: string[] = []
  const ambiguous: { name: string; count: number }[] = []
  const added: ScopeItem[] = []
  const listed = new Set<string>()
  for (const { name, role, optional } of people) {
    const bearers = names.get(plainWord(name)) ?? []
    if (role === "SPEAK" && !speaking.includes(name) && bearers.some((bearer) => covered.has(bearer))) continue
    // Of several people with the same name, prefer the one who already takes part.
    const there = bearers.filter((bearer) => present.has(bearer))
    if (there.length > 1 && there.every((bearer) => covered.has(bearer))) continue
    const only = bearers.length === 1 ? bearers[0] : there.length === 1 ? there[0] : undefined
    const id = only ?? (bearers.length > 1 && role !== "ATTEND" ? choose?.(bearers) : undefined)
    if (role === "SPEAK" && billedOtherwise.includes(name) && !speaking.includes(name)) continue
    if (bearers.length === 0) unknown.push(name)
    else if (id === undefined) ambiguous.push({ name, count: bearers.length })
    const key = id ?? `text:${name}`
    if ((id !== undefined && covered.has(id) && !speaking.includes(name)) || listed.has(key)) continue
    listed.add(key)
    const who =
      id === undefined
        ? ({ kind: "TEXT", ref: name.slice(0, 200), participationId: null } as const)
        : ({ kind: "PERSON", ref: "", participationId: id } as const)
    added.push({ role, ...who, ...(optional ? { optional } : {}) })
  }
  const linked = linkAsBefore(added, before, nameOf).map((item) =>
    before.some((other) => other.moderator && sameItem(item, other)) ? { ...item, moderator: true } : item,
  )
  const isText = (name: string): boolean => linked.some(({ ref }) => ref === name.slice(0, 200))
  return { scopes: [...kept, ...linked], unknown: unknown.filter(isText), ambiguous }
}

/** The names of single people in the given roles. */
export function singleNames(scopes: readonly ScopeItem[], roles: readonly ScopeRole[], roster: RosterIndex): string[] {
  return scopes
    .filter((item) => isSingle(item) && roles.includes(item.role))
    .map((item) => (item.kind === "TEXT" ? item.ref : (namesInRoster(roster)(item.participationId ?? "") ?? "")))
    .filter((name) => name !== "")
}
