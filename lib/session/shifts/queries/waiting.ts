import type { Waiting, WaitingInput, WaitingItem } from "@/lib/core/contracts/waiting"
import { eventFor } from "@/lib/core/events/queries/access"
import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { dayAndTime } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayPlanTasks } from "@/lib/session/tasks/policy"
import { isLive, listConflicts, openPlaces } from "../rules/conflicts"
import { POST_ROLE, type RotaShift } from "../schema"
import { holderIdsOf, loadRota, loadRotaFacts } from "./rota"

/** A rota that has not been sent waits for its organiser from so many days before a shift. */
const DAYS_AHEAD = 14
const NAMED = 3

async function waitingIn({ actor, now, locale }: WaitingInput, eventId: string): Promise<WaitingItem[]> {
  const event = (await eventFor(actor, eventId))?.event
  if (!event) return []
  const minute = toMinutes(now)
  const [facts, { isSent, nameOf }] = await Promise.all([loadRotaFacts(event, db(), now), loadRota(event)])
  const t = wordsFor(locale, "shifts")
  const live = facts.shifts.filter((shift) => isLive(shift, minute))
  const few = (texts: readonly string[]): string =>
    listed(texts.slice(0, NAMED), locale) +
    (texts.length > NAMED ? t("waiting.more", { count: texts.length - NAMED }) : "")
  const item = (code: string, [first]: readonly RotaShift[], sentence: string, detail: string): WaitingItem[] =>
    first
      ? [
          {
            code,
            id: eventId,
            eventId,
            due: first.from > minute ? fromMinutes(first.from) : now,
            kind: t("waiting.kind"),
            sentence,
            detail,
            href: `/events/${eventId}/shifts`,
            button: t("waiting.open"),
            marks: "shifts",
          },
        ]
      : []
  const short = live.filter((shift) => openPlaces(shift) > 0)
  const places = short.reduce((sum, shift) => sum + openPlaces(shift), 0)
  const named = short.map(({ post, from }) => `${post} ${dayAndTime(fromMinutes(from), event.zone, locale)}`)
  const conflicts = listConflicts(facts, minute)
  const busy = [...new Set(conflicts.map(({ holderId }) => holderId))].map(nameOf)
  const unconfirmed = live
    .map((shift) => ({ ...shift, holders: shift.holders.filter(({ confirmed }) => !confirmed) }))
    .filter(({ holders }) => holders.length > 0)
  const silent = holderIdsOf(unconfirmed).map(nameOf)
  return [
    ...item(
      "shift_conflict",
      conflicts.map(({ shift }) => shift),
      t("waiting.conflict", { count: busy.length }),
      few(busy),
    ),
    ...item("shifts_open", short, t("waiting.places", { count: places }), few(named)),
    ...(isSent
      ? item("shifts_unconfirmed", unconfirmed, t("waiting.unconfirmed", { count: silent.length }), few(silent))
      : item("shifts_unsent", unconfirmed, t("waiting.unsent"), few(silent))),
  ]
}

/** For those who plan a rota: conflicts, open places, and who has not been told or has not confirmed. */
export const waiting: Waiting = async (input) => {
  const { actor, now, events } = input
  const ids = [...events.values()].filter(({ membership }) => mayPlanTasks(actor, membership)).map(({ id }) => id)
  if (ids.length === 0) return []
  const rotas = await db().dutyShift.groupBy({
    by: ["eventId"],
    where: {
      eventId: { in: ids },
      role: POST_ROLE,
      endsAt: { gt: now },
      OR: [
        { startsAt: { lt: fromMinutes(toMinutes(now) + DAYS_AHEAD * DAY) } },
        { event: { rota: { sentAt: { not: null } } } },
      ],
    },
  })
  return (await Promise.all(rotas.map(({ eventId }) => waitingIn(input, eventId)))).flat()
}
