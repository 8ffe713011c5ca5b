import { localeOf } from "@/lib/kernel/locale"
import { db } from "@/lib/platform/db"
import type { PrintMoment } from "../store/report"

/**
 * The papers that somebody has printed without a draft mark, by the names (`madeAs`) that begin with `prefix`. Each has the moment of
 * its last print, with which it is printed again as it was.
 */
export async function madePapers(prefix: string): Promise<ReadonlyMap<string, PrintMoment>> {
  const rows = await db().madePaper.findMany({
    where: { name: { startsWith: prefix } },
    orderBy: [{ printedAt: "asc" }, { name: "asc" }],
  })
  return new Map(
    rows.map(({ name, printedAt, locale, fingerprint }) => [
      name,
      { now: printedAt, locale: localeOf(locale), sameAs: fingerprint },
    ]),
  )
}
