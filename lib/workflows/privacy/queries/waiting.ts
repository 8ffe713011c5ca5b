import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { mayEditOffice } from "@/lib/core/office/policy"
import { wordsFor } from "@/lib/platform/messages"
import { announcedToErase } from "./due"

/** People whom the office's rule erases soon, and those whom it spares until an archive is made. */
export const waiting: Waiting = async ({ actor, now, locale }) => {
  if (!mayEditOffice(actor)) return []
  const { announced: count, spared } = await announcedToErase(now)
  const t = wordsFor(locale, "privacy")
  const common = { id: "", due: null, kind: t("waiting.kind"), button: t("waiting.button") }
  const items: WaitingItem[] = []
  if (count > 0)
    items.push({
      ...common,
      code: "people_to_erase",
      sentence: t("waiting.sentence", { count }),
      detail: t("waiting.detail"),
      href: "/rooms/settings?topic=privacy",
      marks: "officeSettings",
    })
  if (spared)
    items.push({
      ...common,
      code: "people_spared",
      sentence: t("waiting.spared", { count: spared.count }),
      detail: t("waiting.sparedFor", { title: spared.event.title }),
      href: `/events/${spared.event.id}/archive`,
      marks: "archives",
    })
  return items
}
