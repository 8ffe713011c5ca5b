import { chmodSync, mkdtempSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { importRosterFile } from "@/lib/cli/demo/import-files"
import { previewImport } from "@/lib/core/guest-list/queries/import-preview"
import { migrate } from "@/lib/platform/migrate"
import { startEmbedded } from "@/lib/platform/postgres/embedded"
import type { SpreadsheetFile } from "@/lib/platform/xlsx"
import { pastedNames } from "../support/pasted-names"
import { rosterFile } from "../support/roster-file"
import { makeEvent, makeUser } from "../support/sample-event"
import { endLater } from "./end-later"
import type { BenchLine } from "./line"

const ROWS = 5000
const PASTED = 3000

async function stage() {
  const data = mkdtempSync(path.join(tmpdir(), "huiwu-bench-"))
  chmodSync(data, 0o711)
  const server = await startEmbedded(data)
  endLater(data, server.place)
  await migrate(server.url)
  process.env.DATABASE_URL = server.url
  const actor = await makeUser("organiser", "ORGANISER")
  const file = { name: "5000.xlsx", bytes: await rosterFile(ROWS) }
  const empty = await makeEvent(actor)
  const full = await makeEvent(actor)
  const done = await importRosterFile(actor, full, file.bytes, file.name)
  if (!done.ok) throw new Error(done.refusal.code)
  return { actor, file, empty, full }
}

let staged: ReturnType<typeof stage> | undefined

/** The preview as the page asks for it, with the database: into an empty event, and against the same 5,000 people. */
export async function bench(): Promise<BenchLine[]> {
  staged ??= stage()
  const { actor, file, empty, full } = await staged
  const time = async (eventId: string, list: SpreadsheetFile = file, rows = ROWS): Promise<number> => {
    const started = performance.now()
    const preview = await previewImport(actor, { eventId, file: list, answers: {} })
    if (!preview.ok || preview.value.tables.flatMap((table) => table.rows).length !== rows)
      throw new Error("no preview")
    return performance.now() - started
  }
  const line = { unit: "ms", limit: 1000 }
  const pasted = { name: "pasted.txt", bytes: pastedNames(PASTED) }
  return [
    { name: "Preview of 3,000 pasted names, with the database", value: await time(empty, pasted, PASTED), ...line },
    { name: "Preview of 3,000 pasted names against 5,000 people", value: await time(full, pasted, PASTED), ...line },
    { name: "Import preview of 5,000 rows, with the database", value: await time(empty), ...line },
    { name: "Import preview of 5,000 rows against 5,000 people", value: await time(full), ...line },
  ]
}
