import { eventFor } from "@/lib/core/events/queries/access"
import type { UserActor } from "@/lib/kernel/actor"
import { downloadName } from "@/lib/kernel/download-name"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import { writeZip } from "@/lib/platform/xlsx/zip-write"
import { loadMeetingsToReprint } from "../queries/stale-prints"
import { staleWhole } from "../queries/stale-whole"
import type { StaleMeeting } from "../rules/printed/outdated"
import { cardChoices } from "../rules/printed/stale-cards"
import { documentInput } from "../schema"
import { type PrintedFile, type PrintRefusal, printDocument, type When } from "./print"

/** What this user may not print, or what is empty by now, does not stop the rest. */
const SKIPPED: readonly PrintRefusal["code"][] = ["nothing_to_print", "nothing_changed", "not_allowed", "needs_hidden"]

/** The documents to print again for one meeting, with the choices of the earlier prints: first the list of cards. */
export function asksOf({ meetingId: meeting, version, cards, sheets, records }: StaleMeeting) {
  const of = (kind: string, choices: object = {}) => ({
    ...documentInput.parse({ kind, meeting, ...choices }),
    version,
  })
  return [
    ...(cards.print.length + cards.remove.length > 0 ? [of("card-changes")] : []),
    ...(cards.print.length > 0 ? [of("name-cards", { ...cardChoices(records), only: "changed" })] : []),
    ...sheets.map(({ print: { kind, contents } }) =>
      of(kind, {
        ...contents?.choices,
        ...(contents?.kind === "seats" && { section: contents.section }),
        ...(kind === "table-cards" && { only: "changed" }),
      }),
    ),
  ]
}

/**
 * Prints everything of an event that changed since it was printed: one zip with a PDF for each document, because they
 * need different paper. Each is recorded like a print of its own. Refuses `nothing_changed` when all prints are up to
 * date. `others`: the outdated papers of later modules.
 */
export async function reprintStale(
  actor: UserActor,
  eventId: string,
  when: When,
  others: readonly PrintedFile[] = [],
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const access = await eventFor(actor, eventId)
  if (!access) return refuse({ code: "no_such_event" })
  const files = [...others]
  const whole = await staleWhole(eventId)
  const asks = [
    ...whole.programme.map((kind) => documentInput.parse({ kind })),
    ...(whole.slips.size > 0 ? [documentInput.parse({ kind: "slips", only: "changed" })] : []),
    ...(await loadMeetingsToReprint(access.event)).flatMap(asksOf),
  ]
  for (const input of asks) {
    const printed = await printDocument(actor, eventId, input, when)
    if (printed.ok) files.push(printed.value)
    else if (!SKIPPED.includes(printed.refusal.code)) return printed
  }
  if (files.length === 0) return refuse({ code: "nothing_changed" })
  const bytes = writeZip(
    files.map((file, index) => ({
      name: `${String(index + 1).padStart(2, "0")} ${downloadName(file.fileName)}`,
      text: file.bytes,
    })),
  )
  const title = wordsFor(when.locale, "documents")("reprint.archive", { event: access.event.shortTitle })
  return accept({ bytes, fileName: `${title}.zip`, contentType: "application/zip" })
}
