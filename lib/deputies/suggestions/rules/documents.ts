import type { Judged } from "@/lib/core/imports/rules/judge"
import { choice } from "@/lib/core/imports/rules/kinds/choice"
import { label, prose } from "@/lib/core/imports/rules/kinds/text"
import { PersonNames } from "@/lib/core/imports/rules/persons"
import type { ImportRow } from "@/lib/core/imports/rules/row"
import { settleJoined } from "@/lib/core/imports/rules/row"
import { KEPT_LIMITS } from "@/lib/core/imports/schema/kept"
import type { Columns, List, ValuesOf } from "@/lib/core/imports/schema/list"
import { folded } from "@/lib/core/names/rules/folded"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Outcome } from "@/lib/kernel/outcome"
import type { Table } from "@/lib/kernel/sheets/sheet"
import type { Intake, ListedDeputy } from "../schema/intake"
import { ITEM_KINDS, ITEM_LIMITS, type Item, type ItemKind, type ItemText } from "../schema/item"
import type { ReadItem } from "./from-document"
import { deputyLabel, splitNames } from "./names"
import { isInOnePiece, isSameText, lengthFault, partFault } from "./text"
import { plainNumber } from "./written-number"

const KIND_WORDS = { suggestion: "建议", motion: "议案" } as const
const kind = choice({ values: ITEM_KINDS, words: "suggestions.kinds", label: "suggestions.fields.kind" }, (text) =>
  ITEM_KINDS.find((each) => text === each || text === KIND_WORDS[each]),
)
const part = prose(2 * ITEM_LIMITS.text)

/** No file has these headings, because its row is made from its paragraphs. */
const columns = {
  file: { headings: "file", kind: label(200) },
  number: { headings: "number", kind: label(40) },
  title: { headings: "title", kind: label(ITEM_LIMITS.title) },
  kind: { headings: "kind", kind },
  lead: { headings: "lead", kind: prose(20 * ITEM_LIMITS.signers) },
  signers: { headings: "signers", kind: prose(20 * ITEM_LIMITS.signers) },
  contact: { headings: "contact", kind: label(40) },
  cause: { headings: "cause", kind: part },
  grounds: { headings: "grounds", kind: part },
  plan: { headings: "plan", kind: part },
  rest: { headings: "rest", kind: prose(KEPT_LIMITS.text) },
} as const satisfies Columns<unknown>

export type DocumentRow = ImportRow<ValuesOf<typeof columns>>
export type ReadDocument = { readonly name: string; readonly item: Outcome<ReadItem> }

/** Motions and suggestions that come as Word files, each of which is one row. */
export const DOCUMENTS: List<unknown, typeof columns> = {
  name: "suggestion-documents",
  words: "suggestions.documents.fields",
  action: "suggestion.import",
  columns,
  main: "file",
  repeats: true,
  most: ITEM_LIMITS.bulk,
  reshape: ({ rows }) => ({
    fields: Object.keys(columns),
    rows: rows.map((cells, at) => ({ row: at + 1, cells })),
    isSure: true,
  }),
}

export function tableOfDocuments(documents: readonly ReadDocument[]): Table {
  const rows = documents.map(({ name, item }) => {
    if (!item.ok) return [name]
    const { title, kind: own, lead, signers, contact, cause, grounds, plan, rest } = item.value
    const number = item.value.number || plainNumber(/(?:^|\/)(?:建议|议案)?(第\d{1,9}号)/u.exec(name)?.[1] ?? "")
    return [name, number, title, KIND_WORDS[own], lead, signers, contact, cause, grounds, plan, rest.join("\n")]
  })
  return { sheet: "", rows }
}

type Signer = { personId: string | null; name: string; delegation: string }
export type NewDocument = {
  readonly kind: ItemKind
  /** "" = it gets the next one when it is accepted. */
  readonly number: string
  readonly state: "draft" | "handedIn"
  readonly text: ItemText
  readonly signers: readonly Signer[]
  readonly contact: string
  /** Its lines that belong in no field. */
  readonly rest: string
}

/** `deputies`: null when the intake has no list. `items`: those of its year that the desk has. `numbered`: all of the intake that have a number. */
type Situation = {
  readonly intake: Intake
  readonly deputies: readonly ListedDeputy[] | null
  readonly items: readonly Item[]
  readonly numbered: readonly Readonly<Record<"kind" | "number" | "title", string>>[]
  readonly longestText: number
}

/** Finds the signers of a row, the first signer first. Without a list of deputies any name is taken. */
function signerFinder(deputies: Situation["deputies"]): (row: DocumentRow) => Signer[] {
  const namesakes = groupedBy(deputies ?? [], ({ name }) => name)
  const people = (deputies ?? []).map((deputy) => ({
    ...deputy,
    id: deputy.personId,
    phone: "",
    belongs: [deputy.delegation, deputy.unit],
    label: deputyLabel(deputy, namesakes.get(deputy.name) ?? []),
  }))
  const names = new PersonNames(people, [], true)
  return (row) => {
    const found = new Map<string, Signer>()
    // A byline may name the delegation, which tells namesakes apart.
    const delegation = /\p{sc=Han}{2,12}代表团/u.exec(row.values.rest ?? "")?.[0]
    for (const field of ["lead", "signers"] as const)
      for (const name of splitNames(row.values[field] ?? "").slice(0, ITEM_LIMITS.signers + 1)) {
        const belongs = field === "lead" && (namesakes.get(name)?.length ?? 0) > 1 ? [delegation] : []
        const deputy = deputies && names.find(row, field, { name: name.replace(/(?<=..)代表$/u, ""), belongs })
        if (!deputies) found.set(name, { personId: null, name, delegation: "" })
        else if (deputy === null) row.note(field, "document_signer_unknown", "error", { name })
        else if (deputy && !deputy.inOffice) row.note(field, "document_signer_ended", "error", { name })
        else if (deputy) found.set(deputy.id, { personId: deputy.id, name: deputy.name, delegation: deputy.delegation })
      }
    if (found.size > ITEM_LIMITS.signers)
      row.note("signers", "document_many_signers", "error", { most: ITEM_LIMITS.signers })
    if (found.size === 0 && !row.isStopped) row.note("lead", "cell_needed", "error")
    return [...found.values()]
  }
}

/** Settles the row of each document under the rules for one item. A motion that lacks a part, or a suggestion without text, becomes a draft of the desk. */
export function planDocuments(
  rows: readonly DocumentRow[],
  documents: readonly ReadDocument[],
  { intake, deputies, items, numbered, longestText }: Situation,
): Judged<NewDocument[]> {
  const signersOf = signerFinder(deputies)
  const byTitle = groupedBy(items, ({ text }) => folded(text.title))
  const titles = new Map(numbered.map((item) => [`${item.kind} ${item.number}`, item.title]))
  const added = new Map<DocumentRow, NewDocument>()
  for (const row of rows) {
    const read = documents[row.number - 1]?.item
    if (read && !read.ok) {
      row.note("file", "document_unread", "error", { why: read.refusal.code })
      continue
    }
    const {
      kind: own = "suggestion",
      title = "",
      cause = "",
      grounds = "",
      plan = "",
      contact = "",
      rest = "",
    } = row.values
    const text = { title, cause, grounds, plan }
    const signers = signersOf(row)
    if (title === "" && !row.isStopped) row.note("title", "cell_needed", "error")
    if (lengthFault(text, longestText)?.code === "suggestion_too_long")
      row.note("grounds", "too_long", "error", { limit: longestText })
    if (own === "motion" && intake.kind === "between") row.note("kind", "document_needs_session", "error")
    if (row.isStopped) continue
    const isOfLead = ({ signers: [lead] }: { signers: readonly Signer[] }): boolean =>
      lead?.personId === signers[0]?.personId && lead?.name === signers[0]?.name
    const known = byTitle.get(folded(title))?.filter(isOfLead) ?? []
    const twin = [...added].find(([, other]) => isOfLead(other) && isSameText(other.text, text))?.[0]
    const number = plainNumber(row.values.number ?? "")
    const bearer = titles.get(`${own} ${number}`)
    if (known.some((item) => isSameText(item.text, text))) row.settle("unchanged")
    else if (twin) {
      settleJoined(row, twin.number, "warning")
    } else if (bearer !== undefined) row.note("number", "document_number_taken", "error", { number, title: bearer })
    else {
      if (number !== "") titles.set(`${own} ${number}`, title)
      const isWhole = partFault(own, text) === null || isInOnePiece(own, text)
      if (isInOnePiece(own, text)) row.note(null, "document_whole", "warning")
      else if (read?.value.isSplit && read.value.plan === plan) row.note("plan", "document_split", "note")
      if (!isWhole) row.note(null, "document_draft", "warning")
      if (known.length > 0) row.note("title", "document_title_known", "warning")
      added.set(row, { kind: own, number, state: isWhole ? "handedIn" : "draft", text, signers, contact, rest })
      row.settle("create")
    }
  }
  return { writes: [...added.values()], notes: [] }
}
