import type { Waiting } from "@/lib/core/contracts/waiting"
import { mayReadOfficeDuty } from "@/lib/core/events/policy"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { rosterPath } from "../rules/places"
import { shiftTime } from "../rules/slots"
import { answerSwap } from "../store/keep"

type Swap = { eventId: string; shiftId: string; otherId: string; name: string } & Record<
  "offeredFrom" | "offeredTo" | "ownFrom" | "ownTo",
  Date
>

/** Requests to swap one of the user's own shifts. */
export const waiting: Waiting = async ({ actor, now, locale, personId, events, zone }) => {
  if (personId === null || !mayReadOfficeDuty(actor)) return []
  const swaps = await db().$queryRaw<Swap[]>`
    SELECT own."eventId", offered.id AS "shiftId", own.id AS "otherId", asker.name,
      offered."startsAt" AS "offeredFrom", offered."endsAt" AS "offeredTo", own."startsAt" AS "ownFrom", own."endsAt" AS "ownTo"
    FROM "Participation" place JOIN "DutyShift" own ON own."holderId" = place.id
      JOIN "DutyShift" offered ON offered."eventId" = own."eventId" AND offered."swapWithId" = own.id
      JOIN "Participation" asking ON asking.id = offered."holderId" JOIN "Person" asker ON asker.id = asking."personId"
    WHERE place."personId" = ${personId} AND own."eventId" = ANY(${[...events.keys(), OFFICE_ID]})
      AND own."startsAt" > ${now} AND offered."startsAt" > ${now} AND own."takenAt" IS NULL AND offered."takenAt" IS NULL`
  const t = wordsFor(locale, "duty")
  return swaps.map(({ eventId, shiftId, otherId, name, offeredFrom, offeredTo, ownFrom, ownTo }) => {
    const time = (from: Date, to: Date) =>
      shiftTime({ from: toMinutes(from), to: toMinutes(to) }, events.get(eventId)?.zone ?? zone, locale)
    return {
      code: "swap_to_answer",
      id: `${shiftId} ${otherId}`,
      due: new Date(Math.min(+ownFrom, +offeredFrom)),
      kind: t("toDo.kind"),
      sentence: t("toDo.sentence", { name }),
      detail: t("toDo.detail", { own: time(ownFrom, ownTo), offered: time(offeredFrom, offeredTo) }),
      href: rosterPath(eventId),
      button: t("toDo.agree"),
      marks: eventId === OFFICE_ID ? "officeDuty" : "duty",
      eventId,
      press: {
        done: t("toDo.agreed"),
        settle: () => answerSwap(actor, { eventId, shiftId, otherId, answer: "yes" }, now),
      },
    }
  })
}
