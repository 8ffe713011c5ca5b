import { type FoundTime, phraseOf } from "@/lib/kernel/when/find"
import { readingsOf, type WhenContext } from "@/lib/kernel/when/meaning"

/** Words behind a day that make only its time unclear: 明天下班后, 周五9点多. */
const WITHIN_DAY = /(?:[上下]班|[早午晚]?饭)[以之]?[前后]$|(?<=[点半])(?:多钟?|[以之]?后)$/

/** The one day that some times name, whatever they say of the hour; "" when there is none or several. */
export function dayNamed(times: readonly FoundTime[], context: WhenContext): string {
  const days = times.flatMap(({ words, phrase: whole }) => {
    const phrase = whole ?? phraseOf(words.replace(WITHIN_DAY, ""))
    if (!phrase || !(phrase.from.origin || phrase.from.shift)) return []
    // 明天以后 is no day, and neither is 下周.
    const { origin, time } = phrase.from
    const isPeriod = origin?.kind === "week" || (origin?.kind === "month" && origin.date === "whole")
    if (isPeriod || (phrase.bound && !time)) return [""]
    return readingsOf({ words, phrase }, context).flatMap(({ from, to }) => [from.day, to?.day ?? from.day])
  })
  const [day = ""] = days
  return days.every((other) => other === day) ? day : ""
}
