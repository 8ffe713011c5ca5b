import { isSame } from "@/lib/kernel/same"
import type { Sentence } from "@/lib/kernel/sentence"
import type { Difference } from "@/lib/session/itineraries/rules/arrangements"
import { type GroupNews, type GroupSentences, wordSharedTopics } from "@/lib/session/itineraries/rules/group-news"

export const compareStays = ({ values: was }: Sentence, { values }: Sentence): Sentence =>
  was.room === values.room
    ? { key: "mail.otherNights", values }
    : { key: "mail.otherRoom", values: { ...values, was: was.room ?? "" } }

/** Which end of the stay has moved, if nothing else has changed. */
function movedEnd({ was, sentence }: Difference): string | undefined {
  const changed = ["room", "from", "to"].filter((name) => !isSame(was?.sentence.values[name], sentence.values[name]))
  return changed.length === 1 && changed[0] !== "room" ? changed[0] : undefined
}

/** More or fewer nights in the same room are told to a group if nobody keeps the former day. */
export function staysForGroup(news: GroupNews): GroupSentences {
  const topicOf = (difference: Difference): string | null => {
    const end = movedEnd(difference)
    return end ? JSON.stringify([end, difference.was?.sentence.values[end], difference.sentence.values[end]]) : null
  }
  return wordSharedTopics(news, topicOf, (first, shared) => {
    const end = movedEnd(first) ?? ""
    const was = first.was?.sentence.values[end] ?? ""
    const hasFormerDay = (sentence?: Sentence): boolean => isSame(sentence?.values[end], was)
    const isKept = [...news.present].some(
      ([id, [stay]]) => hasFormerDay(stay?.sentence) && !news.differences.get(id)?.length,
    )
    const addressed = [...news.differences.values()].flat().filter((other) => hasFormerDay(other.was?.sentence))
    if (isKept || shared.length * 2 <= addressed.length) return undefined
    const except = String(addressed.length > shared.length)
    return { key: "mail.groupNights", values: { end, was, day: first.sentence.values[end] ?? "", except } }
  })
}
