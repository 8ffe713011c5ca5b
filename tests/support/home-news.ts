import { news, newsLines, newsRows } from "@/lib/core/notices/queries/news-lines"
import { noteHomeSeen } from "@/lib/core/notices/store/by-hand"
import { toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"

/** Opens the home of the person with this name, and returns the stored messages that it says. */
export async function newsOnHome(name: string, now: Date): Promise<string> {
  const places = await db().participation.findMany({ where: { person: { name } } })
  const ids = places.map(({ id }) => id)
  await noteHomeSeen(ids, now)
  const rows = await db().$queryRaw<{ found: unknown }[]>`
    SELECT ${newsRows(now)} AS found FROM "Participation" place WHERE place.id = ANY(${ids})`
  return rows
    .flatMap(({ found }) => newsLines(news.parse(found), toMinutes(now)))
    .map(({ sentence }) => `${sentence.values.title}\n${sentence.values.text}`)
    .join("\n")
}
