import { z } from "zod"
import type { PersonLine, PersonLines } from "@/lib/core/contracts/person-lines"
import { Prisma } from "@/lib/generated/prisma/client"
import { inMinutes } from "@/lib/platform/sql-minutes"
import { saidAbout } from "./receipts"

const asked = z.array(z.object({ id: z.string(), title: z.string(), plan: z.boolean(), by: z.number().nullable() }))

/** Notices that the person has not answered. Of those about the published plan, only the newest asks. */
export const rows: PersonLines["rows"] = () => Prisma.sql`
  SELECT r.id, n.title, n.kind = 'PUBLISHED' AS plan, ${inMinutes(Prisma.sql`n."answerBy"`)} AS by
  FROM "NoticeRecipient" r JOIN "Notice" n ON n.id = r."noticeId"
  WHERE r."participationId" = place.id AND n."wantsAnswer" AND NOT EXISTS (SELECT FROM "Presence" said WHERE ${saidAbout})
  ORDER BY n."createdAt" DESC, r.id DESC LIMIT 5`

export const lines: PersonLines["lines"] = (found, { now, plan: published, meetings }) => {
  // Nobody needs to say that they come to what is over.
  if (published && meetings.length === 0) return []
  const all = asked.parse(found)
  // The card of the next meeting asks about the plan by itself, so that needs a line only for its deadline.
  const aboutPlan = all.find(({ plan }) => plan)
  return all
    .filter((notice) => !notice.plan || (notice === aboutPlan && notice.by !== null))
    .map(({ id, title, plan, by }): PersonLine => {
      const values = { title, plan: String(plan), dated: String(by !== null), by: { dayAndTime: by ?? now } }
      return {
        at: by ?? now,
        urgency: by !== null && by < now ? "late" : "planned",
        sentence: { key: "personLines.answer", values },
        path: plan ? "#receipt" : `/n/${id}`,
      }
    })
}
