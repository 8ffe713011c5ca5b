import { columnsRead, readEventRows } from "@/lib/core/events/queries/rows"
import type { EventHead } from "@/lib/core/events/schema"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { toMinutes } from "@/lib/kernel/interval"
import { clock } from "@/lib/platform/clock"
import { db, type Tx } from "@/lib/platform/db"
import { printFontCoverage } from "@/lib/platform/fonts"
import { wordsFor } from "@/lib/platform/messages"
import { INSTALLATION } from "@/lib/workflows/nouns/answers/installation"
import { NOUNS } from "@/lib/workflows/nouns/list"
import { TABLES } from "@/lib/workflows/nouns/tables"
import { type EventSnapshot, FACTS, snapshotBegun } from "../rules/registry"

const COLUMNS = columnsRead(TABLES, FACTS)
const WHERE: Record<string, string> = Object.assign({}, ...FACTS.map(({ where }) => where))

/** What all checks read of an event in the database. Callers check permissions. */
export async function snapshotOf(event: EventHead, tx: Tx = db()): Promise<EventSnapshot> {
  const [rows, office] = await Promise.all([
    readEventRows(TABLES, event.id, { columns: COLUMNS, where: WHERE, tx }),
    officeSettingsOf(tx),
  ])
  const snapshot = snapshotBegun({
    event,
    office,
    now: toMinutes(clock.now()),
    documentWords: wordsFor("zh-CN", "documents"),
    coverage: () => printFontCoverage("serif"),
  })
  for (const { name, facts } of NOUNS) {
    const known = await INSTALLATION[name]?.(tx, snapshot, rows)
    Object.assign(snapshot, facts?.of(rows, snapshot, known))
  }
  return snapshot
}
