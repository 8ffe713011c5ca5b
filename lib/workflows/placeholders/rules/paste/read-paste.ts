import { fingerprint } from "@/lib/kernel/fingerprint"
import { groupedBy } from "@/lib/kernel/grouped"
import type { PlaceChange } from "../../schema/changes"
import type { Invitation, Mention, ParagraphDifferences, Proposal, SourceLine, Span } from "../../schema/paste"
import { readAttendees, spansWith } from "./attendees"
import type { ReplyRow } from "./draft"
import type { Lookup } from "./lookup"
import { hasWords, markLine, splitLines, unusedWords } from "./marks"
import { proposeReplies } from "./replies"
import { splitReplies } from "./reply-lines"

export const PASTE_KINDS = ["paragraph", "replies"] as const
export type PasteKind = (typeof PASTE_KINDS)[number]

/** `digests`: by line; "" for one that is blank or was dealt with before. */
export type PasteReading = {
  readonly kind: PasteKind
  readonly lines: readonly SourceLine[]
  readonly digests: readonly string[]
  readonly proposals: readonly Proposal[]
  /** How many lines were dealt with before. They propose nothing. */
  readonly oldLines: number
  /** The text is a paragraph that describes the table as a whole, so notices can quote it. */
  readonly isWhole: boolean
}

type Table = { readonly rows: readonly ReplyRow[]; readonly dealtWith: ReadonlySet<string> }

/** The sender counts, because two units may both write 请假. */
export const lineDigest = (line: string, sender = ""): string =>
  fingerprint(`${sender}\n${line.normalize("NFKC").replace(/\s+/gu, " ").trim()}`)

function reading(
  kind: PasteKind,
  lines: readonly string[],
  digests: readonly string[],
  spans: readonly Span[][],
  { dealtWith }: Table,
) {
  const isOld = (at: number): boolean => hasWords(lines[at] ?? "") && dealtWith.has(digests[at] ?? "")
  return {
    kind,
    lines: lines.map((line, at) =>
      markLine(line, isOld(at) ? [{ from: 0, to: line.length, use: "understood" }] : (spans[at] ?? [])),
    ),
    digests: digests.map((digest, at) => (isOld(at) || !hasWords(lines[at] ?? "") ? "" : digest)),
    oldLines: lines.filter((_, at) => isOld(at)).length,
  }
}

const addition = (invitation: Invitation, next: ReplyRow | undefined): PlaceChange => ({
  kind: "add",
  ...invitation,
  byName: invitation.person !== null,
  ...(next && { beforeId: next.id }),
})

/** The row that the table has for each mention already. Places with the same requirement are paired first. */
function pairWithRows(rows: readonly ReplyRow[], mentions: readonly Mention[]): (ReplyRow | undefined)[] {
  const free = new Set(rows)
  const take = ({ readings }: Mention, isExact: boolean): ReplyRow | undefined => {
    const fits = (row: ReplyRow): boolean =>
      readings.some(({ unit, askedFor, person }) =>
        person
          ? row.name === person.name
          : row.isUnitPlace && row.unit === unit && (!isExact || row.askedFor === askedFor),
      )
    const row = [...free].find(fits)
    if (row) free.delete(row)
    return row
  }
  const exact = mentions.map((mention) => take(mention, true))
  return mentions.map((mention, at) => exact[at] ?? take(mention, false))
}

/** A new row, or another requirement for a stored one. The text may also mean a further place, so that is asked. `next`: the row that the text names next. */
function proposalFor(
  { line, doubt, readings: [first, ...others] }: Mention,
  row: ReplyRow | undefined,
  next: ReplyRow | undefined,
): Proposal | null {
  if (!row) return { line, doubt, options: [addition(first, next), ...others.map((other) => addition(other, next))] }
  if (first.askedFor === "" || first.askedFor === row.askedFor) return null
  return {
    line,
    doubt: "words",
    options: [{ kind: "ask", id: row.id, was: row.name, askedFor: first.askedFor }, addition(first, next)],
  }
}

function readParagraph(
  lines: readonly string[],
  table: Table,
  lookup: Lookup,
): PasteReading & { readonly isLikely: boolean } {
  const attendees = readAttendees(lines, lookup)
  const { mentions, callsUnits } = attendees
  const digests = lines.map((line) => lineDigest(line))
  const rows = pairWithRows(table.rows, mentions)
  const pairedAt = [...rows.keys()].filter((at) => rows[at])
  const proposed = mentions.flatMap((mention, at) => {
    const next = rows[pairedAt.find((other) => other > at) ?? -1]
    const proposal = table.dealtWith.has(digests[mention.line] ?? "") ? null : proposalFor(mention, rows[at], next)
    return proposal ? { proposal, mention: { ...mention, doubt: proposal.doubt } } : []
  })
  const places = mentions.filter(({ readings }) => readings[0].person === null).length
  const unitRows = table.rows.filter(({ isUnitPlace }) => isUnitPlace)
  const spans = spansWith(
    attendees,
    proposed.map(({ mention }) => mention),
  )
  return {
    ...reading("paragraph", lines, digests, spans, table),
    proposals: proposed.map(({ proposal }) => proposal),
    isWhole: callsUnits && unitRows.every((row) => rows.includes(row)),
    isLikely: callsUnits || places * 2 > mentions.length || unitRows.length === 0,
  }
}

function readReplies(lines: readonly string[], table: Table, lookup: Lookup): PasteReading {
  const invited = new Set(table.rows.filter(({ isUnitPlace }) => isUnitPlace).map(({ unit }) => unit))
  const split = splitReplies(lines, invited, lookup)
  const digests = lines.map((line, at) => lineDigest(line, split.senders[at]))
  const fresh = split.replies.filter(({ line }) => !table.dealtWith.has(digests[line] ?? ""))
  const { proposals, spans } = proposeReplies(lines, fresh, table.rows, lookup)
  const byLine = groupedBy(spans, ({ line }) => line)
  const all = split.spans.map((own, at) => [...own, ...(byLine.get(at) ?? [])])
  return { ...reading("replies", lines, digests, all, table), proposals, isWhole: false }
}

/**
 * Reads a pasted text against the table, and writes nothing. Without `kind`, it is a paragraph of attendees if it looks like one and
 * leaves fewer words unused that way.
 */
export function readPaste(text: string, table: Table, lookup: Lookup, kind?: PasteKind): PasteReading {
  const lines = splitLines(text)
  if (kind) return (kind === "paragraph" ? readParagraph : readReplies)(lines, table, lookup)
  const fresh = { ...table, dealtWith: new Set<string>() }
  const unused = (read: PasteReading): number => unusedWords(read.lines).join("").length
  const paragraph = readParagraph(lines, fresh, lookup)
  const replies = readReplies(lines, fresh, lookup)
  const better = paragraph.isLikely && unused(paragraph) < unused(replies) ? paragraph : replies
  return table.dealtWith.size === 0 ? better : readPaste(text, table, lookup, better.kind)
}

/** Whom only the table invites, and whom only the paragraph calls. Words that are in doubt count for neither. */
export function compareWithParagraph(text: string, rows: readonly ReplyRow[], lookup: Lookup): ParagraphDifferences {
  const { mentions } = readAttendees(splitLines(text), lookup)
  const paired = pairWithRows(rows, mentions)
  const agreeing = paired.map((row, at) => {
    const askedFor = mentions[at]?.readings[0].askedFor
    return askedFor && row?.askedFor !== askedFor ? undefined : row
  })
  const place = ({ unit, askedFor }: Pick<Invitation, "unit" | "askedFor">): string =>
    /^\p{sc=Latin}/u.test(askedFor) ? `${unit} ${askedFor}` : unit + askedFor
  return {
    onlyInTable: rows.filter((row) => !agreeing.includes(row)).map((row) => (row.isUnitPlace ? place(row) : row.name)),
    onlyInText: mentions
      .filter(({ doubt }, at) => !doubt && !agreeing[at])
      .map(({ readings: [first] }) => first.person?.name ?? place(first)),
  }
}
