import { singleGaps } from "@/lib/kernel/gaps"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"

const TIME_FIRST =
  /^(\S*\d\s*[:：点时]\s*\d{0,2}(?:\s*(?:[-—–~～至]|到)\s*\S*?\d\s*[:：点时]\s*\d{0,2})?)\s*([-—–~～]?\s*[^\d\s:：—–~～-].*)$/su

/** "9:00-10:00 党组会" → the time and the rest; null when the text does not begin with a time. */
function timeFirst(text: string, read: WhenReader): { time: string; rest: string } | null {
  const whole = singleGaps(text.trim())
  const [, time = "", rest = ""] = TIME_FIRST.exec(whole.slice(0, 200)) ?? []
  const isTime = time !== "" && (read(time, "clock")?.spans.length ?? 0) > 0
  return isTime ? { time, rest: rest + whole.slice(200) } : null
}

const TIME_LAST =
  /^(.*[^\d\s:：—–~～至到-])\s*((?:上午|中午|下午|晚上?)?\s*\d{1,2}\s*[:：点时]\s*\d{0,2}(?:\s*[-—–~～至到]\s*[^\s()（）]{1,12})?)$/su

/** The time before or behind a title: 党组会 9:00-10:00. Null when there is none. */
export function timeBeside(text: string, read: WhenReader): { time: string; rest: string } | null {
  const first = timeFirst(text, read)
  if (first || text.length > 200) return first
  const [, rest = "", time = ""] = TIME_LAST.exec(singleGaps(text.trim())) ?? []
  return time !== "" && (read(time, "clock")?.spans.length ?? 0) > 0 ? { time, rest } : null
}
