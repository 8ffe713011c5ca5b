import { z } from "zod"
import { calendarDay } from "@/lib/core/events/schema"
import { countingTexts, noteText, proposalTexts, readingNotes } from "@/lib/day/absence-rules/rules/notes"
import { proposeFor } from "@/lib/day/absence-rules/rules/propose"
import { readAttendance } from "@/lib/day/absence-rules/rules/read-records"
import { SHIPPED_RULE_SETS } from "@/lib/day/absence-rules/rules/shipped"
import { absenceRuleText, knownDate, recordStandingText } from "@/lib/day/absence-rules/rules/words"
import type { AbsenceProposal } from "@/lib/day/absence-rules/schema/record"
import { absenceRuleSet } from "@/lib/day/absence-rules/schema/rule-set"
import { listed } from "@/lib/kernel/listed"
import { pick } from "@/lib/kernel/pick"
import { wordsFor } from "@/lib/platform/messages"
import { noteOf, sayAsides } from "./files/asides"
import { readJson } from "./files/json"
import { tablesOf } from "./files/tables"
import { flagOption, orBadInput, plainCommand } from "./plain-command"

const SHIPPED = SHIPPED_RULE_SETS.map(({ id }) => id)

const asked = z.object({
  register: z.string(),
  rules: z.string().refine((name) => SHIPPED.includes(name) || /\.json$/i.test(name)),
  on: calendarDay.optional(),
  "term-from": calendarDay.optional(),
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
  `huiwu absences --register FILE --rules ${SHIPPED.join("|")}|FILE.json [--on DATE] [--term-from DATE] [--json]`,
  asked,
  async ({ register, rules, on, "term-from": termFrom, json }, locale) => {
    const t = wordsFor(locale, "absenceRules")
    const set = SHIPPED_RULE_SETS.find(({ id }) => id === rules) ?? readJson(rules, absenceRuleSet, locale)
    const tables = await tablesOf(register)
    const { records, skipped, notes } = orBadInput(register, readAttendance(tables))
    sayAsides({ notes: tables.flatMap((table) => table.notes ?? []).map(noteOf), left: [] }, locale)
    const remarks = [
      ...[...notes, ...readingNotes(records)].map((note) => noteText(note, t, locale)),
      ...(skipped.length > 0 ? [t("import.skipped", { sheets: listed(skipped, locale) })] : []),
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
