import type { Job } from "@/lib/core/contracts/noun"
import { db } from "@/lib/platform/db"
import { storedPage } from "./pages"

/** Pages for one round, which leaves the processor to others for most of the time. */
const AT_A_TIME = 12

/** Draws the pages of open papers before anybody turns to them, first pages first. */
async function drawAhead(now: Date): Promise<void> {
  const pages = await db().$queryRaw<{ id: string; page: number }[]>`
    SELECT f.id, page FROM "Material" m JOIN "Event" e ON e.id = m."eventId"
    JOIN "MaterialVersion" v ON v."materialId" = m.id AND v.number = m.version
    JOIN "MaterialFile" f ON f."versionId" = v.id, generate_series(1, f.pages) page
    WHERE m.readable AND coalesce(m."readUntil" > ${now}, true) AND e."archivedAt" IS NULL
      AND NOT EXISTS (SELECT FROM "MaterialPage" WHERE "fileId" = f.id AND number = page)
    ORDER BY page, f.id LIMIT ${AT_A_TIME}`
  for (const { id, page } of pages) await storedPage(id, page)
}

export const jobs: readonly Job[] = [{ name: "drawing_pages", everySeconds: 15, run: drawAhead }]
