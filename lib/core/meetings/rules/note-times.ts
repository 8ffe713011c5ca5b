import { timesIn } from "@/lib/kernel/when/find"
import { readTyped } from "@/lib/kernel/when/typed"

/** The days and times in a meeting's remarks that do not move with it, as "15 minutes before" does. */
export const fixedTimesIn = (note: string): string[] =>
  timesIn(note)
    .filter(({ phrase }) => phrase && (phrase.from.time || !phrase.from.shift))
    .map(({ words }) => words)

const ASKS_FOR_REPLY = /报名|报送|回复|回执|反馈|\b(?:reply|replies|RSVP)\b/iu

/** The deadline for replies that the remarks of a meeting on `day` give with its date, as a field holds it. "" for none, or several. */
export function replyDeadlineIn(note: string, day: string): string {
  const deadlines = note
    .split(/[，。；;\n]/u)
    .filter((clause) => ASKS_FOR_REPLY.test(clause))
    .flatMap((clause) =>
      timesIn(clause).flatMap(({ phrase }) => {
        const { origin, time } = phrase?.from.places ?? {}
        // 明天 and 周五 depend on the day of writing, which is not known.
        const isDated = origin && /\d/.test(clause.slice(origin.at, origin.end))
        if (!isDated || phrase?.bound !== "latest") return []
        const words = [origin, time].map((place) => (place ? clause.slice(place.at, place.end) : "")).join(" ")
        return readTyped("dayAndTime", words, { today: day, near: day, dateAlone: "endOfDay" }) ?? []
      }),
    )
  const [deadline = "", other] = new Set(deadlines)
  return other === undefined ? deadline : ""
}
