import { parseArgs } from "node:util"
import type { Say } from "next-intl"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { clock } from "@/lib/platform/clock"
import { printFontCoverage } from "@/lib/platform/fonts"
import { wordsFor } from "@/lib/platform/messages"
import { type ChartAdvice, chartWays } from "@/lib/session/documents/rules/chart/advice"
import { findDinner, isChartAsFloorPlan } from "@/lib/session/documents/rules/dinner/dinner"
import { floorPlanFits } from "@/lib/session/documents/rules/dinner/floor-plan"
import type { Paper } from "@/lib/session/documents/rules/paper"
import { rareNames } from "@/lib/session/documents/rules/rare-names"
import { singleMeetingSnapshot } from "@/lib/session/documents/rules/single-meeting"
import { type DocumentInput, documentInput, hasFormat } from "@/lib/session/documents/schema"
import { makeFile } from "@/lib/session/documents/store/make-file"
import { writeOutput } from "./files/output"
import { isPrintout } from "./files/output-kinds"
import { InputError, inputSentence } from "./input-error"
import { localeOf } from "./language"
import { readPlanFile } from "./seat/plan-file"

/** Documents that can be printed from a plan file. Others need a complete session. */
const KINDS = [
  "seat-chart",
  "name-cards",
  "index",
  "sign-in",
  "table-plan",
  "photo",
  "read-aloud",
  "floor-plan",
  "poster",
  "table-cards",
] as const

/** The choices of a paper are options of the same name: --size a4, --part stage … A plan file has no meals and no honorifics. */
const CHOICES = Object.keys(documentInput.shape).filter(
  (name) => !["kind", "version", "meeting", "marks", "titles"].includes(name),
)

type Asked = { ask: DocumentInput; plan: string; output: string }

function read(argv: readonly string[]): Asked {
  const text = { type: "string" } as const
  const choices = Object.fromEntries(CHOICES.map((name) => [name, text]))
  let values: Record<string, string | undefined>
  let kind: string | undefined
  try {
    const parsed = parseArgs({
      args: [...argv],
      allowPositionals: true,
      options: { ...choices, plan: text, lang: text, output: { ...text, short: "o" } },
    })
    values = parsed.values as Record<string, string | undefined>
    kind = parsed.positionals[0]
    if (parsed.positionals.length > 1) throw new InputError("option", { problem: parsed.positionals.join(" ") })
  } catch (error) {
    throw error instanceof InputError ? error : new InputError("option", { problem: (error as Error).message })
  }
  const { plan, output, lang: _, ...rest } = values
  if (!KINDS.some((known) => known === kind)) throw new InputError("option", { problem: kind ?? KINDS.join("|") })
  if (!plan) throw new InputError("option", { problem: "--plan" })
  if (!output) throw new InputError("option", { problem: "-o" })
  const format = /\.(xlsx|svg|png)$/i.exec(output)?.[1]?.toLowerCase() ?? "pdf"
  const input = documentInput.safeParse({ format, ...rest, kind, version: "draft", meeting: "meeting" })
  if (input.success && !hasFormat(input.data)) throw new InputError("no_such_format", { kind: input.data.kind, format })
  if (input.success) return { ask: input.data, plan, output }
  const option = String(input.error.issues[0]?.path[0] ?? "")
  throw new InputError("option", { problem: `--${option} ${rest[option] ?? ""}`.trim() })
}

/** How large the names of a chart or a floor plan are, and a better way to print it. Undefined for other papers. */
function findAdvice(paper: Paper, input: DocumentInput): ChartAdvice | undefined {
  const { kind, meeting = "" } = input
  const dinner = kind === "floor-plan" || isChartAsFloorPlan(paper, input) ? findDinner(paper, meeting) : null
  if (dinner) {
    const ways = floorPlanFits(dinner).map((fit) => ({ ...fit, tiles: "1x1" as const, least: fit.points }))
    const way = ways.find(({ size }) => size === input.size)
    return way && { ...way, better: ways.find(({ readable }) => readable) ?? null }
  }
  const ways = kind === "seat-chart" ? chartWays(paper, meeting, input) : []
  return ways.find(({ size, tiles }) => size === input.size && tiles === input.tiles)
}

/** What will not be legible on this paper: characters without a glyph, and names on a chart that are too small. */
function warnings(paper: Paper, input: DocumentInput, t: Say<"commands">): string[] {
  const meetingId = input.meeting ?? ""
  const rare = rareNames(
    paper,
    meetingId,
    printFontCoverage(["name-cards", "table-cards", "poster"].includes(input.kind) ? "serif" : "sans"),
  )
  const names = [...new Set(rare.map(({ name, characters }) => `${name}（${characters}）`))]
  const boxes = names.length > 0 ? [t("print.missingGlyphs", { names: listed(names, paper.locale) })] : []
  const way = input.format === "xlsx" ? undefined : findAdvice(paper, input)
  if (!way || way.readable) return boxes
  const better = way.better ? t("print.better", way.better) : t("print.sections")
  return [...boxes, `${t("print.small", { points: way.least })} ${better}`]
}

/**
 * `huiwu print (seat-chart|name-cards|index|sign-in|table-plan|photo|read-aloud|floor-plan|poster|table-cards) --plan F -o F.pdf`: prints from the file that
 * `huiwu seat` wrote; the ending of the output says the form: .pdf, .xlsx for lists and charts, .svg and .png for charts. Every
 * page says that it is a draft: only an office's database has versions. Names that would not be legible are named on stderr. Exit 0, 2 bad input (one sentence).
 */
export async function run(argv: string[]): Promise<number> {
  const locale: Locale = localeOf(argv)
  const commands = wordsFor(locale, "commands")
  try {
    const { ask, plan, output } = read(argv)
    const now = clock.now()
    const { snapshot, meetingId } = singleMeetingSnapshot(readPlanFile(plan, locale), now)
    const t = wordsFor(locale, "documents")
    const paper: Paper = { plan: snapshot, version: null, now, locale, t }
    const made = await makeFile(paper, { ...ask, meeting: meetingId }, new Map())
    if (!made) throw new InputError("nothing_to_print", {})
    writeOutput(output, made.bytes, isPrintout)
    for (const warning of warnings(paper, { ...ask, meeting: meetingId }, commands)) console.error(warning)
    console.log(commands("print.done", { file: output, size: Math.ceil(made.bytes.length / 1024) }))
    return 0
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    console.error(inputSentence(error, locale))
    if (error.key === "option") console.error(commands("print.usage"))
    return 2
  }
}
