import type { CurrentEvent, Waiting, WaitingInput, WaitingItem } from "@/lib/core/contracts/waiting"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayEditMaterials } from "../policy"
import { meetingOf } from "../rules/audience"
import { isMissing } from "../rules/standing"
import { deadlineOf, isPast } from "../rules/times"
import { labelOf, materialPath } from "../rules/words"
import { materialsOf } from "./materials"

/** A paper appears so many minutes before its deadline. */
const AHEAD = 3 * 24 * 60

async function waitingIn(event: CurrentEvent, { now, locale }: WaitingInput): Promise<WaitingItem[]> {
  const t = wordsFor(locale, "materials")
  const calendar = { event, meetings: await meetingPlansOf(event.id) }
  return (await materialsOf(event.id)).flatMap((material): WaitingItem[] => {
    const title = labelOf(material)
    const meeting = meetingOf(material, calendar)
    const item = {
      id: material.id,
      kind: t("title"),
      detail: meeting?.title ?? event.shortTitle,
      href: materialPath(material),
      button: t("open"),
      marks: "materials",
      eventId: event.id,
    }
    const count = material.copies.filter(isMissing).length
    const isOver = event.isAdjourned || isPast(material, calendar, toMinutes(now))
    if (count > 0 && (isOver || material.copies.some(({ backAt }) => backAt !== null)))
      return [
        { ...item, code: "copies_to_collect", due: isOver ? now : null, sentence: t("toDo.collect", { title, count }) },
      ]
    const due = deadlineOf(material, calendar)
    if (material.state === "handedOut" || isOver || meeting?.cancelled || due === null || due > toMinutes(now) + AHEAD)
      return []
    const sentence = t("toDo.deliver", { title, state: t(`states.${material.state}`) })
    return [{ ...item, code: "material_to_deliver", due: fromMinutes(due), sentence }]
  })
}

/** Papers whose deadline is near, and numbered copies that are overdue. */
export const waiting: Waiting = async (input) => {
  const events = [...input.events.values()].filter(({ membership }) => mayEditMaterials(input.actor, membership))
  if (events.length === 0) return []
  const open = await db().material.findMany({
    where: {
      eventId: { in: events.map(({ id }) => id) },
      OR: [{ state: { not: "handedOut" } }, { copies: { some: { outAt: { not: null }, backAt: null } } }],
    },
    select: { eventId: true },
  })
  const busy = events.filter(({ id }) => open.some(({ eventId }) => eventId === id))
  return (await Promise.all(busy.map((event) => waitingIn(event, input)))).flat()
}
