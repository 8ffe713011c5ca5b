import type { CopyLine, PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { rollCallMarks } from "../rules/roll-call"

export const personalCopy: PersonalCopy = {
  VisitStop: async ({ participations, ids, locale, stamp, joined }) => {
    const t = wordsFor(locale, "visits")
    const ofBuses = wordsFor(locale, "buses")
    const stops = await db().visitStop.findMany({
      where: { eventId: { in: participations.map(({ eventId }) => eventId) } },
      orderBy: { startsAt: "asc" },
    })
    return stops.flatMap(({ eventId, title, rollCall }) =>
      Object.entries(rollCallMarks.parse(rollCall)).flatMap(([leg, marks]) =>
        ids
          .flatMap((id) => marks[id] ?? [])
          .map(
            ({ at, mark }): CopyLine => [
              t("title"),
              stamp(new Date(at), eventId),
              joined(title, t("rollCall.called", { leg }), ofBuses(`marks.${mark}`)),
            ],
          ),
      ),
    )
  },
}
