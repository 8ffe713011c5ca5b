import { type Actor, actorId } from "@/lib/kernel/actor"
import type { Clash, Editing, Plain } from "@/lib/kernel/editing"
import { groupedBy } from "@/lib/kernel/grouped"
import { inEveryLanguage, textIn, type Worded } from "@/lib/kernel/worded"
import { beforeCommit, type Tx } from "@/lib/platform/db"
import { editUnderWay, HeldUp } from "@/lib/platform/editing"
import { wordsFor } from "@/lib/platform/messages"
import { withNames } from "../queries/names"
import { auditWords } from "../queries/words"
import { changesBy, clashesOf, type FieldClash, isOfPart, replaces } from "../rules/clashes"
import { plain } from "../rules/differences"

type Change = {
  readonly action: string
  readonly subject: { readonly kind: string; readonly id: string; readonly title: string }
  readonly before?: unknown
  readonly after?: unknown
}
type Author = { readonly id: bigint; readonly action: string; readonly actorName: string; readonly at: Date }

const isPlain = (value: unknown): value is Plain => ["string", "number", "boolean"].includes(typeof value)

async function valueWords(field: string, value: unknown, tx: Tx): Promise<Worded> {
  const [named] = await withNames([[{ field, before: "", after: plain(value) }]], tx)
  return inEveryLanguage((locale) => auditWords(locale).text(field, named?.[0]?.after ?? ""))
}

async function worded({ entry, field }: FieldClash<Author>, tx: Tx): Promise<Clash> {
  const author = {
    label: inEveryLanguage(
      (locale) =>
        (field && auditWords(locale).field(field.path, entry.action)) ??
        wordsFor(locale, "audit")("overwrite.otherField"),
    ),
    by: inEveryLanguage((locale) => auditWords(locale).actor(entry.actorName)),
    at: entry.at.toISOString(),
  }
  if (!field) return { ...author, values: null, isUntouched: false, stored: null }
  const theirs = field.theirs ?? ""
  const typed = field.mine ?? ""
  return {
    ...author,
    values: {
      was: field.was === undefined ? null : await valueWords(field.path, field.was, tx),
      theirs: await valueWords(field.path, theirs, tx),
      mine: field.mine === undefined ? null : await valueWords(field.path, typed, tx),
    },
    isUntouched: field.was !== undefined && field.mine !== undefined && plain(field.was) === plain(field.mine),
    stored:
      isPlain(theirs) && isPlain(typed) ? { name: field.path.split(".").at(-1) ?? "", theirs, mine: typed } : null,
  }
}

/** `title`: that of its record. */
type Found = FieldClash<Author> & { readonly title: string }

/** One change may be logged for several subjects, as a person's is for each of their lists. It is shown once. */
async function holdUp(found: readonly Found[], tx: Tx): Promise<never> {
  const sameChange = groupedBy(found, ({ title, field }) => JSON.stringify([title, field]))
  const title = found[0]?.title ?? ""
  const clashes: Clash[] = []
  for (const [clash] of sameChange.values()) {
    if (!clash) continue
    const { label, ...rest } = await worded(clash, tx)
    const named = inEveryLanguage((locale) => `${clash.title} · ${textIn(label, locale)}`)
    clashes.push({ ...rest, label: clash.title === title ? label : named })
  }
  const revision = Math.max(...found.map(({ entry }) => Number(entry.id)))
  throw new HeldUp({ overwrite: { title, revision, clashes } })
}

const foundIn = new WeakMap<Tx, Found[]>()

/** The user is asked once, when all of the save is known. */
function holdUpAtEnd(found: readonly Found[], tx: Tx): void {
  if (!foundIn.has(tx)) beforeCommit(tx, () => holdUp(foundIn.get(tx) ?? [], tx))
  foundIn.set(tx, [...(foundIn.get(tx) ?? []), ...found])
}

const isOwn = ({ own }: Editing, id: number): boolean => own.some(([first, last]) => first <= id && id <= last)

/**
 * Holds up the save of a form that would replace what somebody else has written since it was opened. Every write passes here with its
 * audit row, after its own rows are locked, so no store has to ask.
 */
export async function refuseOverwriting(tx: Tx, actor: Actor, records: readonly Change[]): Promise<void> {
  const edit = editUnderWay()
  const changes = records.filter(replaces)
  if (!edit || edit.revision === null || changes.length === 0) return
  const later = await tx.auditEntry.findMany({
    where: {
      subjectKind: { in: [...new Set(changes.map(({ subject }) => subject.kind))] },
      subjectId: { in: changes.map(({ subject }) => subject.id) },
      id: { gt: edit.revision },
    },
    orderBy: { id: "asc" },
  })
  const entries = groupedBy(
    later.map((entry) => ({ ...entry, own: entry.actorId === actorId(actor) && isOwn(edit, Number(entry.id)) })),
    ({ subjectKind, subjectId }) => `${subjectKind} ${subjectId}`,
  )
  for (const change of changes) {
    const { kind, id, title } = change.subject
    const found = clashesOf(change, entries.get(`${kind} ${id}`) ?? [])
    if (found.length > 0)
      holdUpAtEnd(
        found.map((clash) => ({ ...clash, title })),
        tx,
      )
  }
}

/**
 * For a record with a column `revision`: whether the one that was sent is not the stored one, so that the store must refuse. A form
 * is shown who changed what instead, and counts as current once its user has chosen to overwrite. `stored` undefined: the record is gone.
 */
export async function isOutdated(
  tx: Tx,
  subject: { readonly kind?: string; readonly id: string; readonly part?: string },
  stored: number | null | undefined,
  sent: number | null | undefined,
): Promise<boolean> {
  const edit = editUnderWay()
  if (stored === sent) return false
  if (stored === undefined || !edit || edit.revision === null) return true
  const later = await tx.auditEntry.findMany({
    where: { subjectKind: subject.kind, subjectId: subject.id, id: { gt: edit.revision } },
    orderBy: { id: "asc" },
  })
  const { part } = subject
  const ofRecord = later.filter((entry) => part === undefined || isOfPart(entry, part))
  const found = changesBy(ofRecord.map((entry) => ({ ...entry, own: isOwn(edit, Number(entry.id)) })))
  const title = later.at(-1)?.subjectTitle ?? ""
  return found.length > 0
    ? holdUp(
        found.map((clash) => ({ ...clash, title })),
        tx,
      )
    : !edit.overwrites
}
