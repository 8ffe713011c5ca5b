import { existsSync } from "node:fs"
import { afterAll, expect, it, vi } from "vitest"
import { loadBackup } from "@/lib/cli/backup-load"
import { readBackup } from "@/lib/platform/backup/file"
import { closeDb, db } from "@/lib/platform/db"
import { makeDatabase } from "@/tests/support/clone"
import { forgetDatabase } from "@/tests/support/forget-database"
import { backupOf, fileOf, RELEASES } from "@/tests/support/releases/recorded"
import { allSchedules } from "@/tests/support/schedules"
import { ask } from "@/tests/support/whole-state"

const database = await makeDatabase()
vi.stubEnv("DATABASE_URL", database.url)

afterAll(async () => {
  await closeDb()
  await database.drop()
  vi.unstubAllEnvs()
})

const BACKUPS = RELEASES.flatMap((release) =>
  ["", "conference-", "assembly-"]
    .filter((prefix) => existsSync(fileOf(release, `${prefix}backup.huiwu`)))
    .map((prefix) => [release, prefix]),
)

/** The rows of the table in which earlier releases stored everybody's schedule. */
async function readItineraries(release, prefix) {
  const pieces: Buffer[] = []
  const { tables } = await readBackup(
    backupOf(release, prefix),
    async () => undefined,
    async ({ name }, piece) => void (name === "Itinerary" && pieces.push(Buffer.from(piece))),
  )
  const { columns } = tables.find(({ name }) => name === "Itinerary")
  const lines = Buffer.concat(pieces).toString().split("\n").slice(0, -1)
  return lines.map((line) => {
    const row = Object.fromEntries(line.split("\t").map((cell, at) => [columns[at], cell]))
    return { ...row, entries: JSON.parse(row.entries.replaceAll("\\\\", "\\")) }
  })
}

const shown = (entries) =>
  entries
    .filter(({ removed }) => !removed)
    .map(({ meetingId, title, role, startsAt, endsAt, room, seat, cancelled, away, open }) =>
      [meetingId, title, role, startsAt, endsAt, room, seat?.seatId, cancelled, away, open].join(),
    )

it.each(BACKUPS)(
  "every schedule of %s %s is computed as it was stored, and no calendar falls behind",
  async (...from) => {
    await closeDb()
    await ask(database.url, "DROP SCHEMA public CASCADE; CREATE SCHEMA public")
    forgetDatabase()
    await loadBackup(database.url, backupOf(...from))
    const latest = await db().$queryRaw<{ id: string }[]>`
    SELECT DISTINCT ON ("eventId") id FROM "PlanVersion" WHERE number IS NOT NULL ORDER BY "eventId", number DESC`
    const computed = await allSchedules()
    const stored = (await readItineraries(...from)).filter(
      ({ versionId, participationId }) => latest.some(({ id }) => id === versionId) && computed.has(participationId),
    )
    expect(stored.length).toBeGreaterThan(0)
    // Her recorded answer was written past the editor, so her stored copy did not follow it. conference.test.ts has her schedule.
    const stale = await db().participation.findFirst({ where: { person: { name: "Eva Frost" } } })
    for (const { participationId, entries } of stored) {
      const present = computed.get(participationId)
      if (participationId !== stale?.id) expect(shown(present)).toEqual(shown(entries))
      for (const { meetingId, sequence } of entries)
        expect(present.find((entry) => entry.meetingId === meetingId)?.sequence).toBeGreaterThanOrEqual(sequence)
    }
  },
)
