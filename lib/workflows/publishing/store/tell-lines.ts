import type { Told, Writing } from "@/lib/core/contracts/change"
import { OFFICE_ID } from "@/lib/core/events/schema"
import type { HeardValue } from "@/lib/core/notices/schema/heard"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { actorId } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Locale } from "@/lib/kernel/locale"
import { textIn } from "@/lib/kernel/worded"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { heardOfLines } from "../rules/news"

/** Tells lines that no version carries to all but the acting user, unless the event is not announced yet. Returns whom to phone. */
export async function tellLines(
  { tx, actor, event, now }: Writing,
  kind: "change" | "coverage",
  lines: readonly Told[],
): Promise<string[]> {
  if (lines.length === 0) return []
  const versions = await tx.planVersion.count({ where: { eventId: event.id, status: "PUBLISHED" } })
  if (versions === 0 && event.id !== OFFICE_ID) return []
  const byPerson = groupedBy(lines, ({ id }) => id)
  const words = (locale: Locale, id: string): ToldWords => ({
    title: wordsFor(locale, "lateChange")("atOnce.mailTitle"),
    body: "",
    lines: (byPerson.get(id) ?? []).map((line) => textIn(line.words, locale)),
  })
  const heard = (id: string): HeardValue[] => heardOfLines(byPerson.get(id) ?? [], newId)
  // A user has agreed to a preview of what follows from their act. A personal page shows none.
  const madeBy = actor.kind === "delegate" ? [] : [actorId(actor)]
  const telling = { key: `${kind}:${newId()}`, to: [...byPerson.keys()], words, heard, madeBy }
  return (await tellPeople(tx, event, telling, now)).toCall
}
