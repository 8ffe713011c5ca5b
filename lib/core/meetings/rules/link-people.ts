import { isAlphabetic } from "@/lib/core/names/rules/latin-names"
import type { Participant } from "@/lib/core/people/schema"
import { FIELDS, NAME_LIMIT } from "@/lib/core/people/schema/fields"
import { enumerated } from "@/lib/kernel/listed"
import type { AgendaItem, MeetingPlan, ScopeItem } from "../schema"
import { NAMED_ROLES } from "./named-roles"
import { isName, lacksGivenName, namesOnePerson, organisationIn, personIn } from "./person-name"
import { resolveScope } from "./resolve"
import { listedAs } from "./roster-index"
import { parseScope, type ScopeRoster } from "./scope"
import { sameItem } from "./scope-words"
import { identifyPeople } from "./unlisted"

type Linkable = Pick<MeetingPlan, "scopes" | "agenda">
type Roster = ScopeRoster & { readonly participants: readonly Participant[] }

/** Somebody whom sessions name and the list lacks. `mentions`: the texts that mean them. */
export type NewSpeaker = { readonly name: string; readonly unit: string; readonly mentions: readonly string[] }

const isUnlinked = ({ kind, role }: ScopeItem): boolean =>
  kind === "TEXT" && NAMED_ROLES.some((named) => named === role)
const lacksReporters = ({ speaker, reporterIds = [] }: AgendaItem): boolean =>
  speaker !== "" && reporterIds.length === 0

/** The texts of a session that name its people and are not linked to anybody. */
export const unlinkedTexts = ({ scopes, agenda }: Linkable): string[] => [
  ...scopes.filter(isUnlinked).map(({ ref }) => ref),
  ...agenda.filter(lacksReporters).map(({ speaker }) => speaker),
]

/** 张主任 is probably on the list under a full name. */
function hasFullName(mention: string): boolean {
  const name = personIn(mention) ?? ""
  return (
    name.length <= NAME_LIMIT &&
    namesOnePerson(mention) &&
    !lacksGivenName(mention) &&
    (isAlphabetic(name) || isName(name))
  )
}

/** The organisation of a mention, in the case in which it is written. */
function writtenOrganisation(mention: string): string {
  const organisation = organisationIn(mention)
  const at = mention.toLowerCase().indexOf(organisation)
  const written = at < 0 ? organisation : mention.slice(at, at + organisation.length)
  return written.slice(0, FIELDS.unit.limit)
}

/** The people whom these texts name and the roster lacks. Posts, groups and names that several listed people share are left out. */
export function findNewSpeakers(texts: readonly string[], roster: ScopeRoster): NewSpeaker[] {
  const unknown = [...new Set(texts)].flatMap((text) => parseScope(text, roster, "SPEAK").unknown)
  const speakers = new Map<string, NewSpeaker>()
  for (const [mention, { id, name }] of identifyPeople(unknown.filter(hasFullName))) {
    const { unit = "", mentions = [] } = speakers.get(id) ?? {}
    speakers.set(id, { name, unit: unit || writtenOrganisation(mention), mentions: [...mentions, mention] })
  }
  return [...speakers.values()]
}

/** What a text that was typed as a speaker's name means: people of the list, and new ones. Any other word is taken as a name. */
export function readSpeakers(
  text: string,
  roster: ScopeRoster,
): { ids: string[]; added: Omit<NewSpeaker, "mentions">[] } {
  const { items, unknown } = parseScope(text, roster, "SPEAK")
  const ids = items.flatMap(({ participationId }) => participationId ?? [])
  const namesOnlyPeople = ids.length + unknown.length === items.length
  return {
    ids: namesOnlyPeople ? ids : [],
    added: (namesOnlyPeople ? unknown : [text]).map((mention) => {
      const name = lacksGivenName(mention) ? null : personIn(mention)
      return name ? { name, unit: writtenOrganisation(mention) } : { name: mention, unit: "" }
    }),
  }
}

/** The ids of those whom a session names as single people, in its scope or its agenda. */
export const namedIds = ({ scopes, agenda }: Partial<Linkable>): string[] => [
  ...(scopes ?? []).flatMap(({ participationId }) => participationId ?? []),
  ...(agenda ?? []).flatMap(({ reporterIds = [] }) => reporterIds),
]

/** The text as it is, unless it spells a listed name in another way, such as Lee, Ann. A later change of speaker rewrites names in it. */
function spelledAsListed(text: string, roster: Roster): string {
  const { items } = parseScope(text, roster, "SPEAK")
  if (items.some(({ kind }) => kind !== "PERSON" && kind !== "TEXT")) return text
  const names = items.map(({ ref, participationId }) => listedAs(roster.participants, participationId)?.name ?? ref)
  return names.every((name) => text.includes(name)) ? text : enumerated(names)
}

/**
 * A session in which the names in texts are linked to people. `created`: by mention, those whom the roster does not have yet.
 * Somebody who reports on an item and would not otherwise be at the session becomes its speaker.
 */
export function linkPeople(session: Linkable, roster: Roster, created: ReadonlyMap<string, string>): Linkable {
  const idsIn = (text: string): string[] =>
    parseScope(text, roster, "SPEAK").items.flatMap(
      ({ kind, ref, participationId }) => participationId ?? (kind === "TEXT" ? created.get(ref) : null) ?? [],
    )
  const scopes: ScopeItem[] = []
  const add = (item: ScopeItem): void => {
    if (!scopes.some((known) => sameItem(known, item))) scopes.push(item)
  }
  for (const item of session.scopes) {
    const [participationId, another] = isUnlinked(item) ? idsIn(item.ref) : []
    add(participationId && !another ? { ...item, kind: "PERSON", ref: "", participationId } : item)
  }
  const there = new Set([...resolveScope(scopes, roster.participants), ...namedIds({ scopes })])
  const agenda = session.agenda.map((item) => {
    const reporterIds = lacksReporters(item) ? idsIn(item.speaker) : []
    for (const participationId of reporterIds.filter((id) => !there.has(id)))
      add({ role: "SPEAK", kind: "PERSON", ref: "", participationId })
    return reporterIds.length > 0 ? { ...item, reporterIds, speaker: spelledAsListed(item.speaker, roster) } : item
  })
  return { scopes, agenda }
}
