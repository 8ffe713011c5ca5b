import type { Waiting, WaitingInput, WaitingItem } from "@/lib/core/contracts/waiting"
import { mayReadOfficeDuty } from "@/lib/core/events/policy"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { POST_ROLE } from "@/lib/session/shifts/schema"
import { mayPlanTasks } from "@/lib/session/tasks/policy"
import { dutyNow, EARLY } from "../rules/on-duty"
import { rosterPath } from "../rules/places"
import { shiftTime } from "../rules/slots"
import { roleOf } from "../rules/stored"
import { DUTY_ROLES } from "../schema"
import { answerSwap } from "../store/keep"

type Swap = { eventId: string; shiftId: string; otherId: string; name: string } & Record<
  "offeredFrom" | "offeredTo" | "ownFrom" | "ownTo",
  Date
>

/** Requests to swap one of the user's own shifts. */
async function swapsToAnswer({ actor, now, locale, personId, events, zone }: WaitingInput): Promise<WaitingItem[]> {
  if (personId === null) return []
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

/** Shifts that should have been taken over, for their holder and for those who plan the roster. */
async function lateShifts({ actor, now, locale, personId, events, zone }: WaitingInput): Promise<WaitingItem[]> {
  const minute = toMinutes(now)
  const rows = await db().dutyShift.findMany({
    where: {
      eventId: { in: [...events.keys(), OFFICE_ID] },
      role: { not: POST_ROLE },
      startsAt: { lte: fromMinutes(minute + EARLY) },
      endsAt: { gt: now },
    },
    include: { holder: { select: { person: { select: { id: true, name: true } } } } },
    orderBy: { startsAt: "asc" },
  })
  const shifts = rows.map((row) => ({
    ...row,
    role: roleOf(row.role),
    from: toMinutes(row.startsAt),
    to: toMinutes(row.endsAt),
    takenAt: row.takenAt && toMinutes(row.takenAt),
  }))
  const t = wordsFor(locale, "duty")
  return [...groupedBy(shifts, ({ eventId }) => eventId)].flatMap(([eventId, own]) => {
    const event = events.get(eventId)
    const mayPlan = mayPlanTasks(actor, event ? event.membership : { areas: [] })
    return DUTY_ROLES.flatMap((role) => dutyNow(own, role, minute).late ?? [])
      .filter(({ holder }) => mayPlan || holder?.person.id === personId)
      .map((late) => ({
        code: "shift_late",
        id: late.id,
        due: now,
        kind: t("toDo.kind"),
        sentence: late.holder ? t("toDo.late", { name: late.holder.person.name }) : t("nobodyNow"),
        detail: `${t(`roles.${late.role}`)} ${shiftTime(late, event?.zone ?? zone, locale)}`,
        href: rosterPath(eventId),
        button: t("toDo.open"),
        marks: eventId === OFFICE_ID ? "officeDuty" : "duty",
        eventId,
      }))
  })
}

export const waiting: Waiting = async (input) =>
  mayReadOfficeDuty(input.actor) ? (await Promise.all([lateShifts(input), swapsToAnswer(input)])).flat() : []
