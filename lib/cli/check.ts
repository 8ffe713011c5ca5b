import { z } from "zod"
import { byGravity, isShown, SEVERITY_CHOICES } from "@/lib/kernel/severity"
import { clock } from "@/lib/platform/clock"
import { printFontCoverage } from "@/lib/platform/fonts"
import { wordsFor } from "@/lib/platform/messages"
import { findingsOfFile } from "@/lib/workflows/event-file/rules/findings"
import { findingWords } from "@/lib/workflows/readiness/queries/words"
import { eventFileAt } from "./files/event-file"
import { flagOption, plainCommand } from "./plain-command"

const LEVELS = SEVERITY_CHOICES.filter(isShown)
const asked = z.object({ words: z.tuple([z.string()]), json: flagOption, severity: z.enum(LEVELS).default("warning") })

/** `huiwu check`: exit code 0 when nothing of this severity or a graver one is open, 1 otherwise. */
export const run = plainCommand(
  `huiwu check FILE [--json] [--severity ${LEVELS.join("|")}]`,
  asked,
  ({ words: [name], json, severity }, locale) => {
    const { snapshot, findings } = findingsOfFile(eventFileAt(name), {
      now: clock.now(),
      documentWords: wordsFor("zh-CN", "documents"),
      coverage: () => printFontCoverage("serif"),
    })
    const { event, plan } = snapshot
    const titles = new Map(plan.meetings.map(({ id, title }) => [id, title]))
    const words = findingWords(locale, event.zone)
    const t = wordsFor(locale, "findings")
    const open = findings.filter((finding) => !finding.waived && byGravity(finding, { severity }) <= 0)
    const lines = open.map((finding) => ({
      code: finding.code,
      severity: finding.severity,
      subject: finding.about ?? titles.get(finding.meetingIds[0] ?? "") ?? event.title,
      text: words.finding(finding),
    }))
    const sum = wordsFor(locale, "commands")("checked", {
      count: open.length,
      waived: findings.filter((finding) => finding.waived).length,
    })
    console.log(
      json
        ? JSON.stringify(lines)
        : [...lines.map((line) => `${t(`severity.${line.severity}`)}  ${line.text}`), sum].join("\n"),
    )
    return open.length > 0 ? 1 : 0
  },
)
