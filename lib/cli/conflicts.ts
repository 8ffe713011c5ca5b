import { findAll } from "@/lib/core/findings/rules/find"
import type { Finding } from "@/lib/core/findings/schema"
import { countChecked } from "@/lib/core/meetings/rules/checked"
import type { Locale } from "@/lib/kernel/locale"
import { type Sentence, sentenceText } from "@/lib/kernel/sentence"
import { wordsFor } from "@/lib/platform/messages"
import { conflictsOf } from "@/lib/schedule/conflicts/checks"
import { type Alternative, solvingMoves } from "@/lib/schedule/conflicts/rules/alternatives"
import type { Prepared } from "@/lib/schedule/conflicts/rules/prepare"
import { alternativeSentence, findingSentence } from "@/lib/schedule/conflicts/rules/words"
import type { Finding as Conflict } from "@/lib/schedule/conflicts/schema"
import { findingWords } from "@/lib/workflows/readiness/queries/words"
import { CHECKS } from "@/lib/workflows/readiness/rules/registry"
import { asJson } from "./conflicts/as-json"
import { optionsOf } from "./conflicts/options"
import { readAs, readAsText } from "./conflicts/read-as"
import { meetingsWithin, readPlan } from "./conflicts/read-plan"
import { sayAsides } from "./files/asides"
import { InputError, inputSentence } from "./input-error"
import { localeOf } from "./language"

/** Other rooms and times are sought for so many conflicts, the earliest first. */
export const MOST_ADVISED = 1000

type OffersOf = (finding: Conflict) => readonly Alternative[]

/**
 * All findings as text: conflicts with their alternatives, then the findings of other checks that apply to a schedule
 * alone. `whole`: everything in the file was read.
 */
function report(
  conflicts: readonly Conflict[],
  others: readonly Finding[],
  prepared: Prepared,
  offersOf: OffersOf,
  whole: boolean,
  locale: Locale,
): string[] {
  const { zone } = prepared.plan
  const t = wordsFor(locale, "conflicts")
  const inWords = (sentence: Sentence): string => sentenceText(t, sentence, { locale, zone })
  const checked = countChecked(prepared.plan.meetings, prepared.roster)
  const count = conflicts.length + others.length
  const lines = conflicts.flatMap((finding, index) => [
    `${index + 1}. ${inWords(findingSentence(finding, prepared))}`,
    ...offersOf(finding).map((offer) => `   → ${inWords(alternativeSentence(offer, prepared))}`),
  ])
  const words = findingWords(locale, zone)
  const rest = others.map((finding, index) => `${conflicts.length + index + 1}. ${words.finding(finding)}`)
  const head = count > 0 ? "report.some" : whole ? "report.none" : "report.unsure"
  return [t(head, { ...checked, count }), ...lines, ...rest]
}

/** What every meeting was read as, for `--verbose`. */
function readings(prepared: Prepared, lines: ReadonlyMap<string, number>, locale: Locale): string[] {
  const t = wordsFor(locale, "conflicts")
  const cancelled = wordsFor(locale, "exchange")
  const entries = prepared.plan.meetings.map((meeting) => {
    const line = lines.get(meeting.id)
    const title = meeting.cancelled ? cancelled("feeds.cancelled", { title: meeting.title }) : meeting.title
    const values = { title, read: readAsText(meeting, prepared, locale) }
    return `  ${line === undefined ? t("report.row", values) : t("report.entry", { ...values, line })}`
  })
  return [t("report.readAs"), ...entries]
}

/**
 * `huiwu conflicts FILE [--rooms F] [--roster F] [--from DAY] [--to DAY] [--year Y] [--verbose] [--json] [--zone Z]`: reads a
 * schedule (spreadsheet, frab XML or JSON, .ics) and prints every conflict with the nearest rooms and times, with
 * `--verbose` also what each entry was read as. Notes on how the file was interpreted, and what could not be read, go to
 * standard error. Exit 0 when everything was read and there are no conflicts, 1 otherwise, 2 for invalid input (one sentence with its line).
 */
export async function run(argv: string[]): Promise<number> {
  const locale = localeOf(argv)
  const conflicts = wordsFor(locale, "conflicts")
  try {
    const asked = optionsOf(argv)
    const read = await readPlan(asked)
    const { asides, lines, judged } = read
    const plan = { ...read.plan, meetings: meetingsWithin(read.plan.meetings, read.window) }
    const { prepared, findings: all } = conflictsOf(plan)
    const findings = all.filter(({ kind }) => judged.has(kind))
    const advised = new Set(findings.slice(0, MOST_ADVISED))
    // Rooms known only by name are not offered, because their size is unknown.
    const offersOf: OffersOf = (finding) =>
      advised.has(finding) ? solvingMoves(finding, prepared, 3, asked.rooms !== null) : []
    const others = findAll(
      CHECKS.filter(({ noun }) => noun !== "occupancy"),
      { plan },
      {},
    )
    const remarks = sayAsides(asides, locale)
    if (findings.length > MOST_ADVISED) console.error(conflicts("report.advised", { most: MOST_ADVISED }))
    if (asked.json) {
      const found = [
        ...findings.map((finding) => asJson(finding, prepared, offersOf(finding), lines, locale)),
        ...others.map((finding) => ({
          kind: finding.code,
          code: finding.code,
          severity: finding.severity,
          subject: findingWords(locale, plan.zone).finding(finding),
        })),
      ]
      const entries = () => plan.meetings.map((meeting) => readAs(meeting, prepared, lines.get(meeting.id) ?? null))
      const checked = countChecked(plan.meetings, prepared.roster)
      console.log(
        JSON.stringify(asked.verbose ? { read: entries(), ...remarks, checked, findings: found } : found, null, 1),
      )
    } else {
      if (asked.verbose) console.log(readings(prepared, lines, locale).join("\n"))
      console.log(report(findings, others, prepared, offersOf, asides.left.length === 0, asked.lang).join("\n"))
      if (asides.left.length > 0) console.log(conflicts("report.left", { count: asides.left.length }))
    }
    return findings.length + others.length + asides.left.length === 0 ? 0 : 1
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    console.error(inputSentence(error, locale))
    if (error.key === "option") console.error(conflicts("report.usage"))
    return 2
  }
}
