import { oncePer, Recent } from "@/lib/kernel/recent"
import type { ScopeItem } from "../../schema"
import { type MeetingScopes, meetingScopes } from "../meeting-scopes"
import { looksLikePerson } from "../person-name"
import { parseScope, type ScopeRoster } from "../scope"
import { sameItem } from "../scope-words"
import { peoplePartOf } from "./billed"
import type { Tell } from "./row-reader"

/** The cells of a row that name people. */
type PeopleTexts = Readonly<Record<"scope" | "chair" | "speaker" | "moderator", string>>
type Choose = (namesakes: ScopeRoster["participants"]) => string | undefined

const knownScopes = oncePer((_: ScopeRoster) => new Recent<MeetingScopes>(2000))

export const listedNames = oncePer(({ participants }: ScopeRoster) => new Set(participants.map(({ name }) => name)))

function parsePeople({ scope, chair, speaker, moderator }: PeopleTexts, roster: ScopeRoster): MeetingScopes {
  const own = meetingScopes(scope, chair, roster)
  const speakers = parseScope(speaker, roster, "SPEAK")
  const moderators = parseScope(moderator, roster, "CHAIR")
  const moderating = moderators.items
    .filter((item) => !own.items.some((other) => sameItem(item, other)))
    .map((item) => ({ ...item, moderator: true }))
  return {
    ...own,
    items: [...own.items, ...speakers.items, ...moderating],
    ambiguous: [...own.ambiguous, ...speakers.ambiguous, ...moderators.ambiguous],
    away: [...own.away, ...speakers.away, ...moderators.away],
  }
}

/** The people of a row. `choose` is asked about each chair or speaker whose name several people on the list share. */
export function readPeople(texts: PeopleTexts, roster: ScopeRoster, choose?: Choose): MeetingScopes {
  // Many rows of a file name the same people.
  const known = knownScopes(roster)
  const key = Object.values(texts).join("\n")
  const scopes = known.get(key) ?? known.set(key, parsePeople(texts, roster))
  if (!choose || scopes.ambiguous.length === 0) return scopes
  const items = scopes.items.map((item): ScopeItem => {
    const shared = scopes.ambiguous.find(({ name }) => name === item.ref)
    if (!shared || item.role === "ATTEND") return item
    const participationId = choose(roster.participants.filter(({ id }) => shared.candidates.includes(id)))
    return participationId ? { ...item, kind: "PERSON", ref: "", participationId } : item
  })
  const ambiguous = scopes.ambiguous.filter(({ name }) => items.some(({ ref }) => ref === name))
  return { ...scopes, items, ambiguous }
}

/** Marks who was not found on the list. A post beside a chair who was found is no missing person. */
export function tellPeople({ items, unknown, away, ambiguous }: MeetingScopes, tell: Tell): void {
  if (unknown.length > 0) tell("scope_unknown", "scope", { words: { list: unknown } }, "warning")
  if (away.length > 0) tell("scope_away", "scope", { names: { list: away } }, "warning")
  for (const { name, candidates } of ambiguous)
    tell("scope_ambiguous", "scope", { name, count: candidates.length }, "warning")
  for (const field of ["chair", "speaker", "moderator"] as const) {
    const own = items.filter((item) => peoplePartOf(item) === field)
    const words = own
      .filter(({ kind, ref }) => kind === "TEXT" && !ambiguous.some(({ name }) => name === ref))
      .map(({ ref }) => ref)
    const missing = words.length === own.length ? words : words.filter(looksLikePerson)
    if (missing.length > 0) tell("chair_unknown", field, { words: { list: missing } }, "warning")
  }
}
