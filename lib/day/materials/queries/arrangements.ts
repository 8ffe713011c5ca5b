import type { SchedulePart } from "@/lib/session/itineraries/queries/arrangements"
import { attachmentNews } from "../rules/attachments"
import { loadAttachments } from "./attachments"

/** An attachment that is removed before its message leaves is not named. A group reads the same sentences. */
export const schedulePart: SchedulePart = {
  noun: "materials",
  async read({ tx, event, plan }, keys) {
    if (!plan) return new Map()
    const asked = (await loadAttachments(tx, event.id)).filter(({ id }) => keys?.has(id) ?? true)
    return attachmentNews(plan, asked)
  },
  summarize: (differences) => differences.map((news) => ({ ...news, forGroup: news.sentence })),
}
