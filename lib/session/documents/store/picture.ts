import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { aside } from "@/lib/platform/aside"
import { buildDocument } from "../rules/build"
import { openingOf } from "../rules/opening"
import type { DocumentInput } from "../schema"
import { type PrintRefusal, prepare } from "./print"
import type { PrintMoment } from "./report"

/**
 * A PNG of the first page that printDocument would make; null when there is nothing to print. It is not recorded as a print.
 * Slips are drawn without their codes, so that looking at them issues no personal link.
 */
export async function pictureOfDocument(
  actor: UserActor,
  eventId: string,
  asked: DocumentInput,
  when: PrintMoment,
): Promise<Outcome<Buffer | null, PrintRefusal>> {
  const prepared = await prepare(actor, eventId, { ...asked, format: "pdf" }, when, undefined, false)
  if (!prepared.ok) return prepared
  const { paper, ask, codes, stale, only } = prepared.value
  const built = buildDocument(paper, ask, codes, stale, only)
  return accept(built && (await aside("renderFirstPage", built.template, openingOf(built))))
}
