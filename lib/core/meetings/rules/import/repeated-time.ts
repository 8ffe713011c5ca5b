import { plainOptions } from "@/lib/core/imports/rules/doubts"
import type { Ask } from "@/lib/core/imports/rules/judge"

/** Asks which of two equal clock times is meant. `place` tells the question from those of other rows. */
export function askRepeatedTime(ask: Ask, place: string, day: string, time: string): "A" | "B" {
  const answer = ask({
    key: `time_repeated:${place}:${day}T${time}`,
    code: "time_repeated",
    data: { day: { day }, time },
    options: plainOptions("beforeClockChange", "afterClockChange"),
    lasting: [],
  })
  return answer === "afterClockChange" ? "B" : "A"
}
