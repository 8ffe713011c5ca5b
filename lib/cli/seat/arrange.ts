import { parseArgs } from "node:util"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { rowCounts } from "@/lib/core/venues/rules/row-counts"
import type { HallGeometry, SketchRead } from "@/lib/core/venues/schema"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { messageOfData } from "@/lib/kernel/sentence"
import { wordsFor } from "@/lib/platform/messages"
import { defaultConstraints } from "@/lib/seating/rules/constraints/defaults"
import { seatHall } from "@/lib/seating/rules/seat-hall"
import { noAsides, sayAsides } from "../files/asides"
import { readHall } from "../files/hall"
import { kindNamesOf } from "../files/kind-names"
import { writeOutput } from "../files/output"
import { isSeatingPlan } from "../files/output-kinds"
import { readRoster } from "../files/roster"
import { InputError } from "../input-error"
import { engineInputOf } from "./engine-input"
import { chosenMeeting } from "./meeting"
import { planJson } from "./plan-file"
import { planLines, planOf, sectionText } from "./report"
import { readRules } from "./rules-file"

const text = { type: "string" } as const
const flag = { type: "boolean", default: false } as const

function options(argv: readonly string[]) {
  const read = () =>
    parseArgs({
      args: [...argv],
      options: {
        hall: text,
        roster: text,
        answer: { ...text, multiple: true },
        rules: text,
        schedule: text,
        meeting: text,
        kinds: text,
        lang: text,
        json: flag,
        output: { ...text, short: "o" },
      },
    }).values
  let values: ReturnType<typeof read>
  try {
    values = read()
  } catch (error) {
    throw new InputError("option", { problem: (error as Error).message })
  }
  const { hall, roster } = values
  if (hall && roster) return { ...values, hall, roster }
  const missing = Object.entries({ hall, roster }).filter(([, file]) => !file)
  throw new InputError("option", { problem: missing.map(([name]) => `--${name}`).join(" ") })
}

/** What a drawing was read as: the seats of its rows, and cells that are no seats. */
function drawnAs(geometry: HallGeometry, notes: SketchRead["notes"], locale: Locale): string[] {
  const t = wordsFor(locale, "venues")
  const cells = (all: readonly string[]) => ({ count: all.length, cells: listed(all.slice(0, 10), locale) })
  const rows = rowCounts(geometry).map(
    ({ section, ...count }) => `${sectionText(section, locale)} ${t("hall.rowCount", count)}`,
  )
  return [
    ...rows,
    ...(notes.formulas.length > 0 ? [t("hall.sketchFormulas", cells(notes.formulas))] : []),
    ...(notes.ignored.length > 0 ? [t("hall.sketchIgnored", cells(notes.ignored))] : []),
    ...(notes.otherSheets.length > 0 ? [t("hall.sketchSheets", { sheets: listed(notes.otherSheets, locale) })] : []),
  ]
}

/** Seats one meeting and prints the plan, in words or as JSON. Exit code 0, or 1 when somebody has no seat. */
export async function arrange(argv: readonly string[], locale: Locale): Promise<number> {
  const asked = options(argv)
  const t = wordsFor(locale, "commands")
  const venues = wordsFor(locale, "venues")
  const reading = { answers: asked.answer ?? [], locale }
  const { hall, problems, notes } = await readHall(asked.hall, reading)
  for (const { code, values } of problems)
    console.error(t("seat.problem", { problem: messageOfData(venues, `problems.${code}`, values) }))
  const asides = noAsides()
  const { people, away } = await readRoster(asked.roster, asides, reading)
  const participants = people.filter(({ id }) => !away.has(id))
  sayAsides(asides, locale)
  const geometry = hallGeometry(hall)
  if (notes) for (const words of drawnAs(geometry, notes, locale)) console.error(words)
  const rules = readRules(asked.rules, participants, geometry, locale)
  const kindNames = kindNamesOf(asked.kinds)
  const { meeting: named, schedule } = asked
  const meeting = await chosenMeeting({ meeting: named, schedule, kindNames, participants, reading })
  const locks = rules.locked.map(({ seatId, participationId }) => ({
    seatId,
    locked: true,
    person: { id: participationId },
  }))
  const usual = defaultConstraints({ geometry, speakerIds: meeting.speakers })
  const constraints = rules.constraints ?? usual
  const input = engineInputOf({ ...rules, constraints, roster: participants, meeting, assignments: locks }, geometry)
  const plan = planOf({ input, result: seatHall(input), hall, meeting, rules: { ...rules, constraints } }, locale)
  const json = planJson(plan)
  if (asked.output) writeOutput(asked.output, `${json}\n`, isSeatingPlan)
  console.log(asked.json ? json : planLines(plan, locale).join("\n"))
  return plan.unseated.length === 0 ? 0 : 1
}
