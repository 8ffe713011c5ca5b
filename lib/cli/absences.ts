import { z } from "zod"
import { calendarDay } from "@/lib/core/events/schema"
import { countingTexts, noteText, proposalTexts, readingNotes } from "@/lib/day/absence-rules/rules/notes"
import { proposeFor } from "@/lib/day/absence-rules/rules/propose"
import { RECORDS, type RecordRow, recordContext } from "@/lib/day/absence-rules/rules/read/list"
import { readAttendance } from "@/lib/day/absence-rules/rules/read-records"
import { SHIPPED_RULE_SETS } from "@/lib/day/absence-rules/rules/shipped"
import { absenceRuleText, knownDate, recordStandingText } from "@/lib/day/absence-rules/rules/words"
import type { AbsenceProposal } from "@/lib/day/absence-rules/schema/record"
import { absenceRuleSet } from "@/lib/day/absence-rules/schema/rule-set"
import { refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { noAsides, sayAsides } from "./files/asides"
import { readJson } from "./files/json"
import { listIn } from "./files/list"
import { flagOption, listOption, orBadInput, plainCommand } from "./plain-command"

const SHIPPED = SHIPPED_RULE_SETS.map(({ id }) => id)

const asked = z.object({
  register: z.string(),
  rules: z.string().refine((name) => SHIPPED.includes(name) || /\.json$/i.test(name)),
  on: calendarDay.optional(),
  "term-from": calendarDay.optional(),
  answer: listOption,
  json: flagOption,
})

const asJson = ({ person, ruleSet, rule, evidence }: AbsenceProposal, notes: readonly string[]) => ({
  person,
  rule: `${ruleSet.id}.${rule.id}`,
  action: rule.action,
  evidence: evidence.map((record) => ({ date: knownDate(record), ...pick(record, ["meeting", "standing"]) })),
  notes,
})

/** `huiwu absences`: exit code 0 when the rules propose nothing, 1 otherwise. What was assumed or left out goes to stderr. */
export const run = plainCommand(
  `huiwu absences --register FILE --rules ${SHIPPED.join("|")}|FILE.json [--on DATE] [--term-from DATE] [--answer KEY=LETTER]... [--json]`,
  asked,
  async ({ register, rules, on, "term-from": termFrom, answer, json }, locale) => {
    const t = wordsFor(locale, "absenceRules")
    const set = SHIPPED_RULE_SETS.find(({ id }) => id === rules) ?? readJson(rules, absenceRuleSet, locale)
    const context = recordContext(on ?? clock.now().toISOString().slice(0, 10))
    const judge = (rows: readonly RecordRow[]) => {
      const writes = readAttendance(rows, context)
      for (const { row } of writes.records) row.settle("create")
      return { writes, notes: [] }
    }
    const asides = noAsides()
    const importer = { list: { ...RECORDS, most: Number.POSITIVE_INFINITY }, context, judge }
    const { records, notes } = (await listIn(register, importer, { answers: answer, asides, locale })).writes
    if (records.length === 0) orBadInput(register, refuse({ code: "attendance_not_found" }))
    sayAsides(asides, locale)
    const remarks = [
      ...[...notes, ...readingNotes(records)].map((note) => noteText(note, t, locale)),
      ...countingTexts(records, [set], t, locale),
    ]
    for (const line of remarks) console.error(line)
    const lastYear = records.reduce((latest, { date }) => Math.max(latest, Number(date.slice(0, 4))), 0)
    const proposals = proposeFor(records, [set], on ?? `${lastYear}-12-31`, termFrom)
    const lines = proposals.flatMap((proposal) => [
      `${proposal.person}  ${absenceRuleText(proposal.rule, t, locale)} → ${t(`outcome.${proposal.rule.action}`)}`,
      ...proposal.evidence.map((record) =>
        `  ${knownDate(record)}  ${record.meeting}  ${recordStandingText(record, t)}  ${record.reason}`.trimEnd(),
      ),
      ...proposalTexts(proposal, t, locale).map((text) => `  ${t("toCheck", { text })}`),
    ])
    console.log(
      json
        ? JSON.stringify(proposals.map((proposal) => asJson(proposal, proposalTexts(proposal, t, locale))))
        : [...(lines.length > 0 ? lines : [t("noProposals")]), set.source].join("\n"),
    )
    return proposals.length > 0 ? 1 : 0
  },
)
