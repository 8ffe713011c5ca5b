import type { CopyContext, CopyLine, PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { rollCallMarks } from "../rules/roll-call"

type Called = { readonly eventId: string; readonly title: string; readonly rollCall: unknown }

function linesOf({ ids, locale, stamp, joined }: CopyContext, rows: readonly Called[]): CopyLine[] {
  const t = wordsFor(locale, "visits")
  const ofBuses = wordsFor(locale, "buses")
  return rows.flatMap(({ eventId, title, rollCall }) =>
    Object.entries(rollCallMarks.parse(rollCall)).flatMap(([key, marks]) =>
      ids
        .flatMap((id) => marks[id] ?? [])
        .map(
          ({ at, mark }): CopyLine => [
            t("title"),
            stamp(new Date(at), eventId),
            joined(title, t("rollCall.called", { leg: key.split(" ").at(-1) ?? "" }), ofBuses(`marks.${mark}`)),
          ],
        ),
    ),
  )
}

const ofEvents = ({ participations }: CopyContext) => ({
  eventId: { in: participations.map(({ eventId }) => eventId) },
})

export const personalCopy: PersonalCopy = {
  Visit: async (asked) => {
    const visits = await db().visit.findMany({ where: ofEvents(asked), orderBy: { eventId: "asc" } })
    return linesOf(
      asked,
      visits.map((visit) => ({ ...visit, title: visit.purpose })),
    )
  },
  VisitStop: async (asked) =>
    linesOf(asked, await db().visitStop.findMany({ where: ofEvents(asked), orderBy: { startsAt: "asc" } })),
}
