import type { Assembly } from "@/lib/core/events/rules/assembly"
import type { MeetingPlan, ScopeItem, ScopeRole } from "../schema"
import { pickCall } from "./item-calls"
import { meetingScopes } from "./meeting-scopes"
import { parseScope, type ScopeRoster } from "./scope"
import { plainWord, sameItem } from "./scope-words"
import { isSignedUp } from "./sign-ups"

/** A person added by hand in the form of a meeting. */
export type Picked = {
  role: ScopeRole
  participationId: string
  optional?: boolean | undefined
  moderator?: boolean | undefined
}

/** The people of a meeting as sent by its form. `without`: existing items to remove that the text does not name. */
export type ScopeFields = {
  scopeText: string
  chairText: string
  people: readonly Picked[]
  without?: readonly Pick<ScopeItem, "role" | "kind" | "ref">[]
}
type Before = Pick<MeetingPlan, "scopes" | "scopeText" | "chairText">

/** The groups and people that a list of participants can name, as known in the browser. */
export const rosterOfPeople = (
  participants: readonly { id: string; name: string; groupName: string; groupShortName: string }[],
  assembly?: Assembly,
): ScopeRoster => ({
  assembly,
  groups: [...new Map(participants.map((participant) => [participant.groupName, participant.groupShortName]))]
    .filter(([name]) => name !== "")
    .map(([name, shortName]) => ({ name, shortName })),
  participants,
})

const isNamedBySignUp = (item: ScopeItem): boolean => item.kind === "UNIT" || isSignedUp(item)

const textFor = (before: Before, role: ScopeRole): string =>
  role === "ATTEND" ? before.scopeText : role === "CHAIR" ? before.chairText : ""

/**
 * The items of a meeting that its text does not name and that are not single people of the roster, e.g. speakers from a
 * programme who are not on the roster, or a delegation that serves. The text covers only attendees and chairs. An item
 * whose text is still there but now means something else (because the roster changed) counts as named.
 */
export function scopesNotInWords(before: Before | null, roster: ScopeRoster): ScopeItem[] {
  if (!before) return []
  const named = meetingScopes(before.scopeText, before.chairText, roster).items
  return before.scopes.filter((item) => {
    if (item.kind === "PERSON" || isNamedBySignUp(item) || named.some((other) => sameItem(other, item))) return false
    if (item.kind === "GROUP" && !roster.groups.some(({ name }) => name === item.ref)) return false
    return item.kind !== "TEXT" || !plainWord(textFor(before, item.role)).includes(plainWord(item.ref))
  })
}

/** People who are not named in the text for their role, or who need not attend. The form lists them one by one. */
export function pickedOf(before: Before | null, roster: ScopeRoster): (Picked & { optional: boolean })[] {
  if (!before) return []
  const named = meetingScopes(before.scopeText, before.chairText, roster).items
  return before.scopes.flatMap((item) => {
    const { role, kind, participationId, optional = false, moderator } = item
    if (kind !== "PERSON" || participationId === null) return []
    const isPicked = optional || moderator || !named.some((other) => sameItem(other, item))
    return isPicked ? [{ role, participationId, optional, ...(moderator && { moderator }) }] : []
  })
}

/**
 * True if an unchanged text now reads as an item that it never meant, because a group has been renamed since. Words that meant
 * nobody then may find their people now.
 */
function isMisread(item: ScopeItem, fields: ScopeFields, before: Before, roster: ScopeRoster): boolean {
  if (item.kind === "PERSON" || isNamedBySignUp(item)) return false
  if (textFor({ ...before, ...fields }, item.role) !== textFor(before, item.role)) return false
  const groups = before.scopes.filter(({ role, kind }) => role === item.role && kind === "GROUP")
  const namesGroup = groups.length > 0 && groups.every(({ ref }) => roster.groups.some(({ name }) => name === ref))
  const meant = before.scopes.flatMap((old) =>
    old.kind === "TEXT" ? [old, ...parseScope(old.ref, roster, old.role).items] : old,
  )
  return namesGroup && !meant.some((old) => sameItem(old, item))
}

/**
 * The scope items of a form: those named in its text, people added by hand, and existing items that no text names.
 * Saving loses nothing: a person who need not attend stays optional unless the form changes that.
 */
export function scopesOfForm(
  fields: ScopeFields,
  before: Before | null,
  roster: ScopeRoster,
  start: number | null = null,
): ScopeItem[] {
  const wasOptional = (item: ScopeItem): boolean =>
    before?.scopes.some((scope) => scope.optional === true && sameItem(scope, item)) ?? false
  const items = meetingScopes(fields.scopeText, fields.chairText, roster, start)
    .items.filter((item) => !before || !isMisread(item, fields, before, roster))
    .map((item) => (wasOptional(item) ? { ...item, optional: true } : item))
  for (const { role, participationId, optional = false, moderator } of fields.people) {
    const item: ScopeItem = {
      role,
      kind: "PERSON",
      ref: "",
      participationId,
      ...(optional ? { optional } : {}),
      ...(moderator && role === "CHAIR" && { moderator }),
    }
    const at = items.findIndex((known) => sameItem(known, item))
    if (at < 0) items.push(item)
    else items[at] = { ...item, ...pickCall(items[at]) }
  }
  // The browser does not know the sign-ups.
  if (!roster.signUps && before?.scopeText === fields.scopeText) items.push(...before.scopes.filter(isNamedBySignUp))
  const gone = (item: ScopeItem): boolean =>
    (fields.without ?? []).some(
      (excluded) => excluded.role === item.role && excluded.kind === item.kind && excluded.ref === item.ref,
    )
  for (const item of scopesNotInWords(before, roster))
    if (!gone(item) && !items.some((known) => sameItem(known, item))) items.push(item)
  return before?.scopes.some(pickCall) ? keepCalls(items, before, roster) : items
}

/** A stored call stays, with its time, unless the text now says something else of that person. */
function keepCalls(items: readonly ScopeItem[], before: Before, roster: ScopeRoster): ScopeItem[] {
  const named = meetingScopes(before.scopeText, before.chairText, roster).items
  return items.map((item) => {
    const isSamePerson = (other: ScopeItem): boolean => sameItem(other, item)
    const isRetyped =
      item.arrivalMinutes !== undefined || String(named.find(isSamePerson)?.agendaItems) !== String(item.agendaItems)
    return isRetyped ? item : { ...item, ...pickCall(before.scopes.find(isSamePerson)) }
  })
}
