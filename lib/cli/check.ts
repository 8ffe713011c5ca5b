import { chmodSync, mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { z } from "zod"
import { findingStream } from "@/lib/checks/queries/stream"
import { findingWords } from "@/lib/checks/queries/words"
import { type EventFile, nextTime } from "@/lib/event-file/schema/file"
import { importEvent } from "@/lib/event-file/store/import"
import { type EventAccess, eventFor } from "@/lib/events/queries/access"
import { byGravity, isShown, SEVERITY_CHOICES } from "@/lib/kernel/severity"
import { officeSettings } from "@/lib/office/schema"
import { updateOfficeSettings } from "@/lib/office/store/settings"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { migrate } from "@/lib/platform/migrate"
import { startEmbedded } from "@/lib/platform/postgres/embedded"
import { OPERATOR } from "./account"
import { onDatabase } from "./database"
import { eventFileAt } from "./files/event-file"
import { flagOption, orBadInput, plainCommand } from "./plain-command"

const LEVELS = SEVERITY_CHOICES.filter(isShown)
const asked = z.object({ words: z.tuple([z.string()]), json: flagOption, severity: z.enum(LEVELS).default("warning") })

/** Takes the file into a database of its own, which is removed again: so it is judged by the same code as on a server (decision 051). */
async function findingsOfFile(name: string, file: EventFile) {
  const folder = mkdtempSync(path.join(tmpdir(), "huiwu-check-"))
  chmodSync(folder, 0o711)
  const server = await startEmbedded(folder)
  try {
    await migrate(server.url)
    return await onDatabase(server.url, async () => {
      orBadInput(name, await updateOfficeSettings(OPERATOR, officeSettings.parse(file.office)))
      const { eventId } = orBadInput(name, await importEvent(OPERATOR, file, nextTime.parse({}), clock.now()))
      const { event } = (await eventFor(OPERATOR, eventId)) as EventAccess
      return { event, findings: (await findingStream(event)).findings }
    })
  } finally {
    await server.stop()
    rmSync(folder, { recursive: true, force: true })
    rmSync(server.place.sockets, { recursive: true, force: true })
  }
}

/** `huiwu check`: exit code 0 when nothing of this severity or a graver one is open, 1 otherwise. */
export const run = plainCommand(
  `huiwu check FILE [--json] [--severity ${LEVELS.join("|")}]`,
  asked,
  async ({ words: [name], json, severity }, locale) => {
    const { event, findings } = await findingsOfFile(name, eventFileAt(name))
    const words = findingWords(locale, event.zone)
    const t = wordsFor(locale, "findings")
    const open = findings.filter((one) => !one.waived && byGravity(one, { severity }) <= 0)
    const lines = open.map((one) => ({
      code: one.code,
      severity: one.severity,
      subject: one.about ?? event.title,
      text: words.finding(one),
    }))
    const sum = wordsFor(locale, "commands")("checked", {
      count: open.length,
      waived: findings.filter((one) => one.waived).length,
    })
    console.log(
      json
        ? JSON.stringify(lines)
        : [...lines.map((line) => `${t(`severity.${line.severity}`)}  ${line.text}`), sum].join("\n"),
    )
    return open.length > 0 ? 1 : 0
  },
)
