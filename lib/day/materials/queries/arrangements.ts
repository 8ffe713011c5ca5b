import type { SchedulePart } from "@/lib/session/itineraries/queries/arrangements"
import { attachmentNews } from "../rules/attachments"
import { loadAttachments } from "./attachments"

/** An attachment that is removed before its message leaves is not named. A group reads the same sentences. */
export const schedulePart: SchedulePart = {
  noun: "materials",
  read: async ({ tx, event, plan }) => (plan ? attachmentNews(plan, await loadAttachments(tx, event.id)) : new Map()),
  summarize: (differences) => differences.map((news) => ({ ...news, forGroup: news.sentence })),
}
