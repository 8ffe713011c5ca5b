import { DAY } from "@/lib/kernel/day-minutes"
import { groupedBy } from "@/lib/kernel/grouped"
import { isSame } from "@/lib/kernel/same"
import type { Sentence, SentenceValue } from "@/lib/kernel/sentence"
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

/** A group's sentence names at most so many rooms as exceptions. */
const MOST_EXCEPTED = 5

const minuteOf = (value: SentenceValue): number => (typeof value === "object" && "day" in value ? value.day : 0)

/** More or fewer nights in the same room are told to a group, except for the few rooms in which somebody keeps the former day. */
export function staysForGroup(news: GroupNews): GroupSentences {
  const unchanged = [...news.present].flatMap(([id, stays]) => (news.differences.get(id)?.length ? [] : stays))
  const inRoom = groupedBy(unchanged, ({ sentence }) => String(sentence.values.room))
  const isKeptIn = (room: string, end: string, { was }: Difference): boolean =>
    (inRoom.get(room) ?? []).some(({ sentence }) => isSame(sentence.values[end], was?.sentence.values[end]))
  const topicOf = (difference: Difference): string | null => {
    const end = movedEnd(difference)
    if (!end || isKeptIn(String(difference.sentence.values.room), end, difference)) return null
    return JSON.stringify([end, difference.was?.sentence.values[end], difference.sentence.values[end]])
  }
  return wordSharedTopics(news, topicOf, (first, shared) => {
    const end = movedEnd(first) ?? ""
    const was = first.was?.sentence.values[end] ?? ""
    const day = first.sentence.values[end] ?? ""
    const list = [...inRoom.keys()].filter((room) => isKeptIn(room, end, first))
    const addressed = [...news.differences.values()]
      .flat()
      .filter((other) => isSame(other.was?.sentence.values[end], was))
    if (list.length > MOST_EXCEPTED || shared.length * 2 <= addressed.length + list.length) return undefined
    const except = String(addressed.length > shared.length)
    const added = Math.max(0, Math.round((minuteOf(day) - minuteOf(was)) / DAY))
    return {
      key: "mail.groupNights",
      values: {
        end,
        was: { shortDay: minuteOf(was) },
        day: { shortDay: minuteOf(day) },
        except,
        added,
        rooms: list.length > 0 ? { list } : "none",
      },
    }
  })
}
