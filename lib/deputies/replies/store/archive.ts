import type { ArchivePaper, NounArchive } from "@/lib/core/contracts/archive"
import { atDesk } from "@/lib/deputies/suggestions/queries/desk"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { setTextAnnex } from "@/lib/session/letters/queries/scans"
import { REPLYING } from "../queries/access"
import { handlingsWhere } from "../queries/handlings"
import { letterDay } from "../rules/corrected"
import { replyVersion } from "../rules/scan"
import { owesReply } from "../rules/state"
import { itemText } from "../rules/words"
import { printReply } from "./papers"

/** The 答复函 of each of a session's items, and how many are still owed. */
export const archivePart: NounArchive["archivePart"] = async ({ actor, event, now, locale }) => {
  const handlings = await handlingsWhere(db(), { ...REPLYING, suggestion: { intake: { eventId: event.id } } })
  const t = wordsFor(locale, "replies")
  const [owed, ...more] = handlings.filter(owesReply)
  const href = `/suggestions/handling?year=${handlings[0]?.item.year}`
  if (handlings.length > 0 && !(await atDesk(actor)))
    return { papers: [], missing: [{ sentence: t("archive.deskOnly"), href }] }
  const papers: ArchivePaper[] = []
  for (const { item, replies } of handlings)
    for (const reply of replies.filter(({ text }) => text !== "")) {
      const { id, round, number, unitName } = reply
      const print = (format: "pdf" | "text") => () => printReply(actor, { reply: id, format }, { now })
      papers.push({
        key: id,
        kind: "suggestion",
        title: t("archive.reply", { item: itemText(item, t), round }),
        number,
        author: unitName,
        day: letterDay(reply),
        file: print("pdf"),
        annexes: await setTextAnnex(replyVersion(reply), print("text")),
      })
    }
  const missing = owed ? [{ sentence: t("archive.owed", { count: more.length + 1 }), href: `${href}&view=open` }] : []
  return { papers, missing }
}
