import { parseArgs } from "node:util"
import { z } from "zod"
import { EVEN_RULES, TWO_PERSON_RULES } from "@/lib/core/events/schema"
import { bilingual } from "@/lib/platform/operator-language"
import { photoPlaces } from "@/lib/seating/rules/orders/rows"
import { nameLines } from "./files/name-lines"
import { InputError, inputSentence } from "./input-error"
import { UsageError } from "./options"

const USAGE = {
  zh: `用法：huiwu rostrum --count N [--even ${EVEN_RULES.join("|")}] [--two ${TWO_PERSON_RULES.join("|")}] [--view hall|stage] [--rows 17,18,20] [--names] [--encoding 编码] [--json]`,
  en: "Usage: huiwu rostrum --count N | --rows N,N,… | --names [--encoding NAME] < names.txt; seats from left to right, front row first",
}

const bad = (zh: string, en: string): UsageError => new UsageError(`${zh}\n${USAGE.zh}`, `${en}\n${USAGE.en}`)

export const MOST = 1000
const asked = z.object({
  count: z.string().optional(),
  rows: z.string().optional(),
  even: z.enum(EVEN_RULES).default("E1"),
  two: z.enum(TWO_PERSON_RULES).default("sameAsEven"),
  view: z.enum(["hall", "stage"]).default("hall"),
  encoding: z.string().optional(),
  names: z.boolean().default(false),
  json: z.boolean().default(false),
})
type Asked = z.output<typeof asked>

function read(argv: string[]): Asked {
  const text = { type: "string" } as const
  const flag = { type: "boolean" } as const
  let values: Record<string, unknown>
  try {
    const options = { count: text, rows: text, even: text, two: text, view: text, names: flag, json: flag }
    values = parseArgs({ args: argv, options: { ...options, encoding: text, lang: text } }).values
  } catch (error) {
    throw bad(`参数有误：${(error as Error).message}`, (error as Error).message)
  }
  const parsed = asked.safeParse(values)
  if (parsed.success) return parsed.data
  const option = String(parsed.error.issues[0]?.path[0] ?? "")
  const choices = { even: EVEN_RULES, two: TWO_PERSON_RULES, view: ["hall", "stage"] }[option]?.join(" / ") ?? ""
  throw bad(
    `--${option} 不能为“${String(values[option])}”，可选 ${choices}。`,
    `--${option} cannot be “${String(values[option])}”; it is one of ${choices}.`,
  )
}

function people(option: string, words: string): number {
  const number = Number(words)
  if (/^\d+$/.test(words) && number >= 1 && number <= MOST) return number
  throw bad(
    `${option} 应为 1 至 ${MOST} 的整数，当前为“${words}”。`,
    `${option} must be a whole number from 1 to ${MOST}, not “${words}”.`,
  )
}

/** How many sit in each row, front row first. Names, a count and rows must agree where several are given. */
function countsOf({ count, rows }: Asked, names: readonly string[] | null): number[] {
  const wanted = count === undefined ? null : people("--count", count)
  const split = rows?.split(/[,，]/).map((part) => people("--rows", part.trim())) ?? null
  const total = names?.length ?? wanted ?? split?.reduce((sum, size) => sum + size, 0)
  if (total === undefined)
    throw bad(
      "请使用 --count 指定主席台人数，或使用 --rows 指定各排人数。",
      "Say with --count how many sit there, or with --rows how many in each row.",
    )
  if (total === 0) throw bad("标准输入中没有姓名。", "There are no names on standard input.")
  if (total > MOST)
    throw bad(`主席台最多 ${MOST} 人，当前为 ${total} 人。`, `A rostrum holds at most ${MOST} people, not ${total}.`)
  if (wanted !== null && wanted !== total)
    throw bad(`--count 为 ${wanted}，名单有 ${total} 人。`, `--count says ${wanted}, but there are ${total} names.`)
  if (!split) return [total]
  const seats = split.reduce((sum, size) => sum + size, 0)
  if (seats < total)
    throw bad(`各排共 ${seats} 座，不能安排 ${total} 人。`, `The rows have ${seats} seats for ${total} people.`)
  let left = total
  return split.map((row) => {
    const inRow = Math.min(row, left)
    left -= inRow
    return inRow
  })
}

function refuseNames(error: unknown): never {
  throw error instanceof InputError ? bad(inputSentence(error, "zh-CN"), inputSentence(error, "en")) : error
}

/**
 * `huiwu rostrum`: who sits where on a rostrum, one line a row, front row first, from left to right
 * as seen from the hall or from the stage; numbers, or with `--names` the names from standard input in order of precedence.
 * Exit 0; 2 bad input (a sentence).
 */
export async function run(argv: string[], input: NodeJS.ReadableStream = process.stdin): Promise<number> {
  if (argv.includes("--help")) {
    console.log(bilingual(USAGE.zh, USAGE.en))
    return 0
  }
  const fields = read(argv)
  const names = fields.names ? await nameLines(input, fields.encoding).catch(refuseNames) : null
  const counts = countsOf(fields, names)
  const places = photoPlaces(counts, { evenRule: fields.even, twoPersonRule: fields.two })
  const rows = counts.map((_, row) => {
    const ranks = places.filter((place) => place.row === row).map(({ rank }) => rank)
    return fields.view === "stage" ? ranks.reverse() : ranks
  })
  if (fields.json) {
    const { even, two, view } = fields
    const seats = rows.map((ranks) => ranks.map((rank) => (names ? { rank, name: names[rank - 1] ?? "" } : { rank })))
    console.log(JSON.stringify({ view, even, two, rows: seats }))
    return 0
  }
  for (const ranks of rows) {
    if (ranks.length > 0) console.log(ranks.map((rank) => names?.[rank - 1] ?? String(rank)).join(" "))
  }
  return 0
}
