import type { z } from "zod"
import { findPastedUnits } from "@/lib/core/directory/rules/pasted-units"
import { unitGroupInput } from "@/lib/core/directory/schema/inputs"
import { readItems } from "@/lib/deputies/polls/rules/items"
import { savePollInput } from "@/lib/deputies/polls/schema/inputs"
import { typedLetter } from "@/lib/deputies/replies/rules/typed-letter"
import { REPLY_LIMITS } from "@/lib/deputies/replies/schema/kinds"
import { splitNames } from "@/lib/deputies/suggestions/rules/names"
import { ITEM_LIMITS } from "@/lib/deputies/suggestions/schema/item"
import { pastedAsBlocks } from "@/lib/follow-up/minutes/rules/pasted"
import { LONGEST_INVITATION, readInvitation } from "@/lib/kernel/joining/invitation"
import { pastedPeople } from "@/lib/logistics/visits/rules/pasted-people"
import { addPeopleInput } from "@/lib/logistics/visits/schema/inputs"
import { readInput } from "@/lib/platform/input"
import { readCsv } from "@/lib/platform/xlsx/csv"
import { wordingChecks } from "@/lib/session/proofreading/checks"
import { wordingInput } from "@/lib/session/proofreading/schema"
import { readEntry } from "@/lib/session/unit-receipts/rules/chain/entry"
import { splitChain } from "@/lib/session/unit-receipts/rules/chain/lines"
import { chainNames } from "@/lib/session/unit-receipts/rules/chain/people"
import { CHAIN_LIMITS } from "@/lib/session/unit-receipts/schema"
import { readHolidayNotice } from "@/lib/workflows/holidays/rules/notice"
import { noticeInput } from "@/lib/workflows/holidays/schema"
import { readAgenda } from "@/lib/workflows/placeholders/rules/paste/agenda"
import type { ReplyRow } from "@/lib/workflows/placeholders/rules/paste/draft"
import { type Lookup, lookupIn } from "@/lib/workflows/placeholders/rules/paste/lookup"
import { splitLines } from "@/lib/workflows/placeholders/rules/paste/marks"
import { readPaste } from "@/lib/workflows/placeholders/rules/paste/read-paste"
import { PASTE_LIMITS } from "@/lib/workflows/placeholders/schema/paste"
import { takeBareAddresses } from "@/lib/workflows/small-meetings/rules/bare-addresses"
import { readPastedNames } from "@/lib/workflows/small-meetings/rules/pasted-names"
import { holdInput } from "@/lib/workflows/small-meetings/schema"
import { pasteAgendaInput } from "@/lib/workflows/small-meetings/schema/agenda"
import { quickChartInput } from "@/lib/workflows/small-meetings/schema/quick-chart"
import { cleanEvent } from "@/tests/rules/workflows/readiness/clean-event"

const SURNAMES = [..."王李张刘陈杨黄赵吴周徐孙马朱胡郭何高林罗"]
const GIVEN = [..."伟芳娜敏静丽强磊军洋勇艳杰娟涛明超秀霞平刚桂英华建国志红玉兰"]
export const nameAt = (n: number): string =>
  `${SURNAMES[n % 20]}${GIVEN[Math.floor(n / 20) % 30]}${GIVEN[Math.floor(n / 600) % 30]}`
export const UNITS = [..."财政 教育 交通 水利 民政 司法 商务 审计 统计 林业".split(" ")].map((field) => `县${field}局`)
const PEOPLE = Array.from({ length: 30 }, (_, n) => ({
  id: `p${n}`,
  name: nameAt(n),
  unit: UNITS[n % 10] ?? "",
  post: n < 10 ? "局长" : "副局长",
}))

const lookup = (): Lookup =>
  lookupIn({
    units: UNITS.map((name) => ({ name, otherNames: [], headId: null, liaisonId: null })),
    groups: [],
    people: PEOPLE,
  })
const ROWS = UNITS.map(
  (unit, n): ReplyRow => ({
    id: `r${n}`,
    unit,
    askedFor: "",
    name: "",
    state: "waiting",
    isUnitPlace: true,
    inPlaceOf: "",
    isSilent: true,
  }),
)
const TABLE = { rows: ROWS, dealtWith: new Set<string>() }

/** The nth piece of a text of each shape. */
export const SHAPES: Readonly<Record<string, (n: number) => string>> = {
  digits: () => "1",
  numbers: (n) => `${n % 100}. `,
  spaces: (n) => (n === 0 ? "王" : " "),
  letters: () => "a",
  han: (n) => String.fromCodePoint(0x4e00 + ((n * 37) % 5000)),
  surnames: () => "王",
  particles: () => "的和",
  punctuation: (n) => "，、；：,.;:-"[n % 9] ?? "",
  brackets: (n) => (n % 2 === 0 ? "（" : "<"),
  remarks: (n) => `${nameAt(n)}（列席）`,
  names: (n) => `${nameAt(n)}、`,
  spacedNames: (n) => `${nameAt(n)} `,
  latinNames: (n) => `Ann L${n.toString(26).replace(/\d/g, (digit) => "qrstuvwxyz"[Number(digit)] ?? "")}, `,
  addresses: (n) => `ann${n}@example.org; `,
  units: (n) => `${UNITS[n % 10]}、`,
  replies: (n) => `${UNITS[n % 10]}${nameAt(n)}副局长参加，`,
  oneUnit: (n) => (n === 0 ? `${UNITS[0]}：` : `${nameAt(n)} 副局长 1390000${1000 + (n % 9000)}，`),
  headings: (n) => `${UNITS[n % 10]}：${nameAt(n)}；`,
  titles: (n) => (n % 2 === 0 ? "办公室主任、" : "副局长、"),
  conjunctions: (n) => `${UNITS[n % 10]}和`,
  calls: (n) => `${nameAt(n)}（10:20到）、`,
  leave: (n) => `${nameAt(n)}请假，由${nameAt(n + 7)}代会，`,
  counts: (n) => `${nameAt(n)}局99人、`,
  requirements: (n) => (n < 200 ? `${nameAt(n)}局、` : "负责人、"),
  cells: (n) => `${nameAt(n)}\t`,
}

/** A text of exactly so many characters in so many lines. It ends in a word, so that trimming leaves it whole. */
export function pastedText(piece: (n: number) => string, characters: number, lines: number): string {
  const width = Math.floor((characters + 1) / lines) - 1
  let n = 0
  const line = (): string => {
    let text = ""
    while (text.length < width) text += piece(n++)
    return `${text.slice(0, width - 1)}x`
  }
  return Array.from({ length: lines }, line).join("\n")
}

export type PasteReader = {
  /** The stated limit. */
  readonly characters: number
  /** How many lines "many" are: the stated limit, where there is one. */
  readonly lines: number
  readonly read: (text: string) => unknown
}

function readChain(text: string): unknown {
  const known = chainNames(PEOPLE.map((person) => ({ ...person, belongs: [person.unit, person.post] })))
  return splitChain(splitLines(text), known).map((row) => readEntry(row.text, known))
}

const short = (characters: number) => ({ characters, lines: Math.min(1000, characters / 10) })

/** The limit that a form names when this field is too long. */
function limitOf(schema: z.ZodType, field: string): Omit<PasteReader, "read"> {
  const read = readInput(schema, { [field]: "x".repeat(1_000_000) })
  if (read.ok || read.refusal.overLimit?.[0] !== field) throw new Error(`${field} has no stated limit`)
  return short(Number(read.refusal.most))
}

/** Cells are refused one by one where they are too long. */
function readCells(text: string): unknown {
  try {
    return readCsv(text, "")
  } catch (refused) {
    return refused
  }
}

const proofread = (text: string): unknown =>
  wordingChecks.find({ ...cleanEvent(), texts: [{ id: "t", kind: "notice", meetingId: "p0", text }] })

/** Every reader of pasted text, apart from the importers of lists. */
export const PASTE_READERS = {
  "replies of units": { ...PASTE_LIMITS, read: (text) => readPaste(text, TABLE, lookup(), "replies") },
  "paragraph of attendees": { ...PASTE_LIMITS, read: (text) => readPaste(text, TABLE, lookup(), "paragraph") },
  agenda: { ...limitOf(pasteAgendaInput, "text"), read: (text) => readAgenda(splitLines(`1. ${text}`), lookup()) },
  "people of an agenda item": {
    ...limitOf(pasteAgendaInput, "text"),
    read: (text) => readAgenda(["#1", `attending: ${text}`], lookup()),
  },
  "group chat": { ...CHAIN_LIMITS, read: readChain },
  "names of a meeting": {
    ...limitOf(holdInput, "names"),
    read: (text) => readPastedNames(takeBareAddresses(text).rest, undefined, UNITS),
  },
  "names of a quick chart": { ...limitOf(quickChartInput, "names"), read: (text) => readPastedNames(text) },
  "guests of a visit": { ...limitOf(addPeopleInput, "names"), read: pastedPeople },
  "units of a group": { ...limitOf(unitGroupInput, "pasted"), read: (text) => findPastedUnits(text, UNITS, new Map()) },
  "invitation to a video meeting": { ...short(LONGEST_INVITATION), read: (text) => readInvitation(text, "GB") },
  "holiday notice": {
    ...limitOf(noticeInput, "text"),
    read: (text) => readHolidayNotice(`2027年部分节假日安排 一、元旦：${text}`, 2026),
  },
  "items of a poll": { ...limitOf(savePollInput, "lines"), read: (text) => readItems(text) },
  "reply to a suggestion": { ...short(REPLY_LIMITS.text), read: (text) => typedLetter(text, "县财政局", "王伟") },
  "signers of a suggestion": { ...short(20 * ITEM_LIMITS.signers), read: splitNames },
  "text to proofread": { ...limitOf(wordingInput, "text"), read: proofread },
  "cells of a spreadsheet": { ...PASTE_LIMITS, read: readCells },
  minutes: { ...PASTE_LIMITS, read: pastedAsBlocks },
} satisfies Record<string, PasteReader>
