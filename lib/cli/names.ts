import { parseArgs } from "node:util"
import { z } from "zod"
import { explainOrder } from "@/lib/core/names/rules/explain"
import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import { sortNames } from "@/lib/core/names/rules/order"
import { unknownCharacters } from "@/lib/core/names/rules/strokes"
import { type OrderOptions, orderRule, strokeOverride, tieRule } from "@/lib/core/names/schema"
import { DEFAULT_LOCALE, LOCALES, type Locale } from "@/lib/kernel/locale"
import { messageWith } from "@/lib/kernel/sentence"
import { wordsFor } from "@/lib/platform/messages"
import { bilingual, isEnglishOnly } from "@/lib/platform/operator-language"
import { nameLines } from "./files/name-lines"
import { sayInputError } from "./input-error"

const asked = z.object({
  rule: orderRule.default("name"),
  tie: tieRule.default("structure"),
  encoding: z.string().optional(),
  explain: z.boolean().default(false),
  lang: z.enum(LOCALES).default(DEFAULT_LOCALE),
  strokes: z.array(z.string().regex(/^.=[1-5]{1,64}$/u)).default([]),
})

/** `names`: the two asked about, none when a list is to be sorted. */
type Options = z.infer<typeof asked> & { names: string[] }

function read(argv: string[]): { value: Options } | { problem: string } {
  try {
    const { values, positionals } = parseArgs({
      args: argv,
      allowPositionals: true,
      options: {
        rule: { type: "string" },
        tie: { type: "string" },
        encoding: { type: "string" },
        explain: { type: "boolean" },
        lang: { type: "string" },
        strokes: { type: "string", multiple: true },
      },
    })
    const [task, ...rest] = positionals
    const names = rest.map((name) => splitAnnotation(name).name).filter((name) => name !== "")
    const wanted = (task === "sort" && rest.length === 0) || (task === "why" && rest.length === 2 && names.length === 2)
    if (!wanted) return { problem: positionals.join(" ") || "names" }
    const parsed = asked.safeParse(values)
    if (parsed.success) return { value: { ...parsed.data, names } }
    const { path } = parsed.error.issues[0] ?? { path: [] }
    const option = String(path[0] ?? "")
    return { problem: `--${option} ${String(values[option as keyof typeof values] ?? "")}` }
  } catch (error) {
    return { problem: (error as Error).message }
  }
}

const translator = (locale: Locale) => wordsFor(locale, "names")

/**
 * `huiwu names sort`: names on standard input, one per line, sorted to standard output. Lines come out as they went
 * in (annotations in brackets included). `huiwu names why A B`: which of the two comes first, and why, step by step.
 * Exit 0; 1 when strokes are unknown (named; such a character comes after all known ones in its place); 2 bad input.
 */
export async function run(argv: string[]): Promise<number> {
  const options = read(argv)
  if ("problem" in options) {
    const zhWords = translator("zh-CN")
    const enWords = translator("en")
    console.error((isEnglishOnly() ? enWords : zhWords)("bad_option", { reason: options.problem }))
    console.error(
      bilingual(`${zhWords("usage")}\n${zhWords("why.usage")}`, `${enWords("usage")}\n${enWords("why.usage")}`),
    )
    return 2
  }
  const { rule, tie, strokes, names } = options.value
  const overrides = Object.fromEntries(
    strokes
      .map((setting) => setting.split("=") as [string, string])
      .map(([char, digits]) => [char, strokeOverride.parse({ strokes: digits })]),
  )
  const order: OrderOptions = { rule, tie, overrides }
  return names.length === 2
    ? why(options.value, order)
    : sort(options.value, order).catch(sayInputError(options.value.lang))
}

function why({ lang, names }: Options, order: OrderOptions): number {
  const t = translator(lang)
  const [a = "", b = ""] = names
  const answer = explainOrder(a, b, order)
  const [first, second] = answer.order <= 0 ? [a, b] : [b, a]
  if (answer.order !== 0) console.log(t("why.answer", { first, second }))
  for (const [index, step] of answer.steps.entries())
    console.log(t("why.step", { number: index + 1, text: messageWith(t, `order.${step.code}`, step) }))
  const unknown = unknownCharacters(names, order.overrides)
  if (unknown.length > 0) console.error(t("unknown", { characters: unknown.join(" ") }))
  return unknown.length > 0 ? 1 : 0
}

async function sort({ encoding, explain, lang }: Options, order: OrderOptions): Promise<number> {
  const { overrides } = order
  const t = translator(lang)
  const lines = (await nameLines(process.stdin, encoding)).map((line) => ({ line, name: splitAnnotation(line).name }))
  const unknown = unknownCharacters(
    lines.map(({ name }) => name),
    overrides,
  )
  const sorted = sortNames(lines, { ...order, nameOf: ({ name }) => name })
  const out: string[] = []
  for (const [index, { line, name }] of sorted.entries()) {
    const last = sorted[index - 1]
    if (explain && last) {
      const step = explainOrder(last.name, name, order).steps.at(-1)
      if (step) out.push(`  ${last.line} < ${line}：${messageWith(t, `order.${step.code}`, step)}`)
    }
    out.push(line)
  }
  process.stdout.write(out.map((line) => `${line}\n`).join(""))
  if (unknown.length === 0) return 0
  console.error(t("unknown", { characters: unknown.join(" ") }))
  for (const { line, name } of lines) {
    const own = unknownCharacters([name], overrides)
    if (own.length > 0) console.error(t("unknown_name", { name: line, characters: own.join(" ") }))
  }
  return 1
}
