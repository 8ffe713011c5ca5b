import { eventFor } from "@/lib/core/events/queries/access"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { PLAN_KEY, storedPlan } from "@/lib/session/itineraries/queries/stored-plan"
import { publishedPlan } from "@/lib/session/itineraries/queries/versions"
import { wholeContents } from "../rules/printed/contents"
import { type ComparedWhole, type StaleWhole, staleAmongWhole } from "../rules/printed/outdated"
import { COMPARED_KINDS } from "../rules/printed/stale-sheets"
import { documentInput } from "../schema"
import { printedFormat } from "../schema/printed"
import { paperLoader, withPresentPeople } from "./present-values"

/** Compares the last prints of the programme and the slips with what would be printed now. Callers check permissions. */
export async function staleWhole(eventId: string, tx: Tx = db()): Promise<StaleWhole> {
  const prints = await tx.$queryRaw<{ kind: ComparedWhole["kind"]; versionNumber: number; contents: unknown }[]>`
    SELECT DISTINCT ON (kind) kind, "versionNumber", contents FROM "PrintRecord"
    WHERE "eventId" = ${eventId} AND kind = ANY(${[...COMPARED_KINDS]}::text[]) AND "versionNumber" IS NOT NULL
    ORDER BY kind, "createdAt" DESC, id DESC`
  if (prints.length === 0) return staleAmongWhole([])
  const newest = await tx.planVersion.findFirst({
    where: { eventId, status: "PUBLISHED" },
    orderBy: { number: "desc" },
    select: { number: true, ...PLAN_KEY },
  })
  const event = (await eventFor(THE_PROGRAM, eventId, tx))?.event
  if (!newest || !event) return staleAmongWhole([])
  const published = await storedPlan(tx, newest)
  const loadPaper = paperLoader(event, await withPresentPeople(event, published, tx), tx)
  const compared: ComparedWhole[] = []
  for (const { kind, versionNumber, contents } of prints) {
    const paper = await loadPaper(documentInput.parse({ kind }))
    // A print without contents is known by its version alone.
    const from = contents ? null : await publishedPlan(tx, eventId, versionNumber)
    if (contents) compared.push({ kind, printed: printedFormat.open(contents), now: wholeContents(paper, kind) })
    else if (from && versionNumber !== newest.number)
      compared.push({
        kind,
        printed: wholeContents({ ...paper, plan: from }, kind),
        now: wholeContents({ ...paper, plan: published }, kind),
      })
  }
  return staleAmongWhole(compared)
}
