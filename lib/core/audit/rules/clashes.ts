import { isRecord, plain } from "./differences"

/**
 * What an entry says. Three keys of `after` are for these rules:
 * - `_part` tells apart the records that share one subject, such as the hotels of an event.
 * - `_derived` says that the save was worked out from what is stored now, and not typed, as a trip is from its requests.
 * - `_unlisted` says that the save replaces more than the entry lists.
 */
type Sides = { readonly action: string; readonly before?: unknown; readonly after?: unknown }
type Later = Sides & { readonly own: boolean }

/** `was`: the value before the other entry, where that says it. Without a `field`, something may differ that the entries do not list. */
export type FieldClash<Entry> = {
  readonly entry: Entry
  readonly field: {
    readonly path: string
    readonly was: unknown
    readonly theirs: unknown
    readonly mine?: unknown
  } | null
}

/** The values of one side by their path, such as "settings.evenRule". */
function fieldsOf(side: unknown, path = ""): [string, unknown][] {
  if (!isRecord(side)) return path === "" && (side === null || side === undefined) ? [] : [[path, side]]
  return Object.entries(side).flatMap(([key, inner]) =>
    inner === undefined || key.startsWith("_") ? [] : fieldsOf(inner, path ? `${path}.${key}` : key),
  )
}

const keyOf = ({ after }: Sides, key: "_part" | "_derived" | "_unlisted"): unknown =>
  isRecord(after) ? after[key] : undefined

/** Whether an entry is about this one of the records that share a subject. */
export const isOfPart = (entry: Sides, part: string): boolean => keyOf(entry, "_part") === part

/** The two sides of an entry for a paper: those of its texts that a save has changed. */
export function changedWording<Texts extends object>(
  was: Texts,
  is: Partial<Texts>,
): Record<"before" | "after", { wording: string }> {
  const keys = (Object.keys(is) as (keyof Texts)[]).filter((key) => typeof is[key] === "string" && is[key] !== was[key])
  const side = (texts: Partial<Texts>) => ({ wording: keys.map((key) => texts[key]).join("\n") })
  return { before: side(was), after: side(is) }
}

/** Whether a save replaces anything. Making a record and deleting it do not. */
export const replaces = (entry: Sides): boolean =>
  Boolean(entry.after && !keyOf(entry, "_derived") && (entry.before || keyOf(entry, "_unlisted")))

/** Of each field, the last change among these entries. */
function lastChanges<Entry extends Sides>(
  entries: readonly Entry[],
): Map<string, { entry: Entry; was: unknown; theirs: unknown }> {
  const last = new Map<string, { entry: Entry; was: unknown; theirs: unknown }>()
  for (const entry of entries) {
    const before = new Map(fieldsOf(entry.before))
    const after = new Map(fieldsOf(entry.after))
    for (const path of new Set([...before.keys(), ...after.keys()])) {
      const was = before.get(path)
      const theirs = after.get(path)
      if (plain(was) !== plain(theirs)) last.set(path, { entry, was, theirs })
    }
  }
  return last
}

/**
 * Where `saved` would replace what somebody else has written. `later` are the entries of the same subject since the form was opened,
 * oldest first. A value is replaced when it is the one that `saved` found, and `saved` leaves another.
 */
export function clashesOf<Entry extends Later>(saved: Sides, later: readonly Entry[]): FieldClash<Entry>[] {
  if (!replaces(saved)) return []
  const ofRecord = later.filter((entry) => entry.after && keyOf(entry, "_part") === keyOf(saved, "_part"))
  const found = new Map(fieldsOf(saved.before))
  const left = new Map(fieldsOf(saved.after))
  const sameForm = keyOf(saved, "_unlisted") ? ofRecord.findLast(({ action }) => action === saved.action) : undefined
  const listed = [...lastChanges(ofRecord)].flatMap(([path, { entry, was, theirs }]) => {
    const isReplaced = found.has(path) ? plain(found.get(path)) === plain(theirs) : entry === sameForm
    const differs = plain(left.get(path)) !== plain(theirs)
    return !entry.own && isReplaced && differs
      ? [{ entry, field: { path, was, theirs, mine: left.get(path) ?? null } }]
      : []
  })
  return sameForm && !sameForm.own ? [...listed, { entry: sameForm, field: null }] : listed
}

/** All that others have changed, for a form that is known to be outdated. What it would write is not known yet. */
export function changesBy<Entry extends Later>(later: readonly Entry[]): FieldClash<Entry>[] {
  const last = later.findLast(({ own }) => !own)
  const listed = [...lastChanges(later.filter(({ before, after }) => before && after))]
    .filter(([, { entry }]) => !entry.own)
    .map(([path, { entry, was, theirs }]) => ({ entry, field: { path, was, theirs } }))
  return last ? [...listed, { entry: last, field: null }] : []
}
