import type { z } from "zod"
import type { UserActor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/session/documents/store/report"
import { groupNamer } from "../queries/group-name"
import { lodgingFor } from "../queries/page-data"
import { PAPER_BLOCKS } from "../rules/papers"
import type { lodgingPaperInput } from "../schema/inputs"

/** One of the lists of lodging. Refusals: no_such_event, nothing_to_print, no_such_format. */
export async function printLodging(
  actor: UserActor,
  { eventId, list, hotel, person, format }: z.output<typeof lodgingPaperInput>,
  when: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const pageData = await lodgingFor(actor, eventId, when.now)
  if (!pageData) return refuse({ code: "no_such_event" })
  const { event } = pageData
  const t = wordsFor(when.locale, "lodging")
  const lodgers = new Map([...pageData.situation.lodgers].filter(([id]) => person === "" || id === person))
  const blocks = PAPER_BLOCKS[list]({
    title: event.shortTitle,
    lodging: { ...pageData.lodging, hotels: pageData.lodging.hotels.filter(({ id }) => hotel === "" || id === hotel) },
    situation: { ...pageData.situation, lodgers },
    kept: format === "xlsx" ? pageData.kept : null,
    groupOf: groupNamer(when.locale),
    t,
    locale: when.locale,
  })
  if (blocks.length === 0) return refuse({ code: "nothing_to_print" })
  const people = list === "rooms" || list === "bill" ? [] : [...lodgers.keys()]
  return handOutReport(
    actor,
    event,
    { report: { title: t(`papers.${list}`), subtitle: event.title, blocks }, format, people },
    when,
  )
}
