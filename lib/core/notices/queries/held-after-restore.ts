import type { Waiting } from "@/lib/core/contracts/waiting"
import { idsWhere } from "@/lib/core/events/queries/current"
import { mayEditOffice } from "@/lib/core/office/policy"
import { isHeldAfterRestore } from "@/lib/core/office/queries/restore-hold"
import { wordsFor } from "@/lib/platform/messages"
import { maySendNotices } from "../policy"

/** Sending is held after a restore: for administrators, who decide, and for those whose notices would wait. */
export const heldAfterRestore: Waiting = async ({ actor, now, locale, events }) => {
  const mayDecide = mayEditOffice(actor)
  const [eventId] = idsWhere(events, ({ membership }) => maySendNotices(actor, membership))
  if (!(mayDecide || eventId) || !(await isHeldAfterRestore())) return []
  const t = wordsFor(locale, "channels")
  const where = mayDecide
    ? { detail: t("restore.toDecide"), href: "/admin/channels/restore", button: t("toDo.fix"), marks: "channels" }
    : {
        detail: t("restore.toAsk"),
        href: `/events/${eventId}/notices/deliveries`,
        button: t("toDo.look"),
        marks: "today",
      }
  return [
    {
      ...where,
      code: "held_after_restore",
      id: "all",
      due: now,
      goesFirst: true,
      kind: t("channel"),
      sentence: t("restore.title"),
    },
  ]
}
