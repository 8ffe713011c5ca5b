import type { Job } from "@/lib/core/contracts/noun"
import { db } from "@/lib/platform/db"
import { finishMaterialTasks } from "./key-task"
import { storedPage } from "./pages"
import { storedText } from "./text"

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

/** Works out the text of open papers before anybody opens them. An upload leaves that to this job. */
async function reflowAhead(now: Date): Promise<void> {
  const files = await db().$queryRaw<{ id: string }[]>`
    SELECT f.id FROM "Material" m JOIN "Event" e ON e.id = m."eventId"
    JOIN "MaterialVersion" v ON v."materialId" = m.id AND v.number = m.version JOIN "MaterialFile" f ON f."versionId" = v.id
    WHERE m.readable AND coalesce(m."readUntil" > ${now}, true) AND e."archivedAt" IS NULL
      AND NOT EXISTS (SELECT FROM "MaterialText" WHERE "fileId" = f.id)
    ORDER BY f.id DESC LIMIT 2`
  for (const { id } of files) await storedText(id)
}

async function prepareAhead(now: Date): Promise<void> {
  await reflowAhead(now)
  await drawAhead(now)
}

export const jobs: readonly Job[] = [
  { name: "drawing_pages", everySeconds: 15, run: prepareAhead },
  { name: "material_tasks", everySeconds: 300, run: finishMaterialTasks },
]
