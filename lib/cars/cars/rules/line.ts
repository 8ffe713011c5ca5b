import { DAY } from "@/lib/kernel/day-minutes"
import { type FoundTime, timesIn } from "@/lib/kernel/when/find"
import { minutesMeant, readingsOf, type WhenContext } from "@/lib/kernel/when/meaning"
import { NAME_MARK } from "@/lib/kernel/when/time-words"
import { dayOf, minuteOfDay } from "@/lib/kernel/zoned"
import type { RequestShape } from "../schema/request"

export type LineContext = WhenContext & {
  readonly people: readonly { readonly personId: string; readonly name: string }[]
  readonly places: readonly { readonly id: string; readonly name: string; readonly otherNames: readonly string[] }[]
  readonly baseId: string | null
}

/** What keeps a line from being a request as it stands. `words` are those of the line. */
export type LineDoubt = {
  readonly code: "noRider" | "namesakes" | "noPlace" | "unknownPlace" | "noTime" | "unclearTime" | "noBack" | "unread"
  readonly words: string
}

type Clock = { readonly day: string; readonly minute: number }

/** What a line says for certain. All else is left empty, and has its doubt. */
export type ReadLine = {
  readonly riderIds: readonly string[]
  readonly groupName: string
  readonly groupCount: number
  readonly fromId: string
  readonly toId: string
  readonly shape: RequestShape
  readonly out: Clock | null
  readonly arrive: boolean
  readonly back: Clock | null
  readonly alone: boolean
  readonly purpose: string
  readonly doubts: readonly LineDoubt[]
}

/** The line, in which what has been understood is marked out, so that every place in it stays where it is. */
class Rest {
  constructor(public text: string) {}

  mark(at: number, end: number): void {
    this.text = this.text.slice(0, at) + NAME_MARK.repeat(end - at) + this.text.slice(end)
  }

  take(pattern: RegExp): RegExpExecArray | null {
    const found = pattern.exec(this.text)
    if (found) this.mark(found.index, found.index + found[0].length)
    return found
  }
}

const BEFORE_PLACE = /(从|由|自|前往|赶到|到达|抵达|去|到|至|赴|往|回)? ?$/
const ARRIVING = ["赶到", "到达", "抵达", "到"]
const OCCASION =
  /^(开会|参会|参加|出席|列席|调研|视察|检查|督查|督导|考察|走访|慰问|看望|汇报|办事|办理|学习|培训|座谈|报到|体检|送文件|送材料|取文件|取材料|乘车|乘机)/
const FILLER = /^(?:[和与及同跟于在]|陪同|申请|用车|要车|派车|出发|需要|请|送|一起|单程|一趟)+$/
const GROUP = new RegExp(`([^ ,;。、${NAME_MARK}\\d]{0,12}?) ?(\\d{1,3}|[一两二三四五六七八九十]) ?个?[人位名]`)
const WORDS = new RegExp(`[^ ,;。、!:()${NAME_MARK}]+`, "g")
/** Without 上午 or 下午, a car is wanted between these minutes of the day. */
const DAYTIME = { from: 6 * 60, to: 18 * 60 }

/** Marks the names of people and places out, the longest first. */
function namesIn(rest: Rest, { people, places }: LineContext) {
  const known = [
    ...[...new Set(people.map(({ name }) => name))].map((name) => ({ name, placeId: "" })),
    ...places.flatMap(({ id, name, otherNames }) =>
      [name, ...otherNames].map((other) => ({ name: other, placeId: id })),
    ),
  ].sort((a, b) => b.name.length - a.name.length)
  const found: { name: string; placeId: string; at: number; end: number; lead: string }[] = []
  for (const { name, placeId } of known) {
    const written = name.normalize("NFKC")
    for (let at = rest.text.indexOf(written); at >= 0 && written !== ""; at = rest.text.indexOf(written)) {
      const [before = "", lead = ""] = (placeId && BEFORE_PLACE.exec(rest.text.slice(0, at))) || []
      found.push({ name, placeId, at: at - before.length, end: at + written.length, lead })
      rest.mark(at - before.length, at + written.length)
    }
  }
  return found.sort((a, b) => a.at - b.at)
}

/** The one moment that some times mean together, such as 明天 and 下午3点; null when there are none or several. */
function clockOf(times: readonly FoundTime[], context: WhenContext, after: Clock | null): Clock | null {
  const read = times.flatMap(({ phrase, words }) => (phrase ? [{ phrase, words }] : []))
  const dated = read.filter(({ phrase }) => phrase.from.origin || phrase.from.shift)
  const clocked = read.flatMap(({ phrase }) => (phrase.from.time?.clock ? [phrase.from.time] : []))
  if (read.length < times.length || dated.length > 1 || clocked.length > 1) return null
  const moments = dated.flatMap((time) => readingsOf({ ...time, phrase: { ...time.phrase, to: null } }, context))
  const today = dayOf(context.now, context.zone)
  const days = dated.length > 0 ? [...new Set(moments.map(({ from }) => from.day))] : [after?.day ?? today]
  const part = read.find(({ phrase }) => phrase.from.time?.part)?.phrase.from.time?.part ?? null
  const [time] = clocked
  const minutes = time
    ? minutesMeant({ ...time, part: time.part ?? part })
    : moments.flatMap(({ from }) => from.minute ?? [])
  const [day] = days
  if (!day || days.length > 1) return null
  const possible = minutes.filter((minute) => minute < DAY && (!after || day > after.day || minute > after.minute))
  const [minute, other] =
    possible.length > 1 ? possible.filter((at) => at >= DAYTIME.from && at < DAYTIME.to) : possible
  if (minute === undefined || other !== undefined) return null
  // A time that has passed today may be tomorrow's.
  return dated.length === 0 && !after && minute < minuteOfDay(context.now, context.zone) ? null : { day, minute }
}

/** The end of a span such as 9点到11点. */
function endOf([time]: readonly FoundTime[], out: Clock, context: WhenContext): Clock | null {
  if (!time?.phrase?.to) return null
  return clockOf([{ ...time, phrase: { ...time.phrase, from: time.phrase.to, to: null } }], context, out)
}

function groupOf(rest: Rest, riders: number): Pick<ReadLine, "groupName" | "groupCount"> {
  const [, words = "", figure = "0"] = rest.take(GROUP) ?? []
  const count = Number(figure) || "〇一二三四五六七八九十".indexOf(figure.replace("两", "二"))
  const name = words.replace(/^[和与及带送]|[等共]$|一行$/g, "")
  // 崔毅等3人 are three with him.
  const groupCount = Math.max(0, name === "" && /[等共]$|一行$/.test(words) ? count - riders : count)
  return { groupName: groupCount === 0 ? "" : name || "随行人员", groupCount }
}

/** Reads a request such as "明天上午9点 徐兰毅 去市人大 下午4点回". A name or a place counts only when it is known, whole and unique. */
export function readLine(line: string, context: LineContext): ReadLine {
  const written = line.normalize("NFKC")
  const rest = new Rest(written)
  const doubts: LineDoubt[] = []
  const names = namesIn(rest, context)
  const alone = rest.take(/不拼车|不合乘|专车|单独用车/) !== null
  const waits = rest.take(/(?:车辆?|司机)?(?:原地)?(?:等候|等待)|车等着?/) !== null
  const isRound = rest.take(/往返|来回/) !== null
  const returns = rest.take(/返回|返程|回程|接回|回来|回(?=$|[ ,;。\ue000])/)
  const times = timesIn(rest.text)
  for (const { at, end } of times) rest.mark(at, end)

  const stops = names.filter(({ placeId }) => placeId)
  const origin = stops.find(({ lead, end }) => /从|由|自/.test(lead) || written.startsWith("出发", end))
  const fromId = origin?.placeId ?? context.baseId ?? ""
  const homeward = stops.find((stop, at) => at > 0 && stop !== origin && stop.lead === "回" && stop.placeId === fromId)
  const goals = stops.filter((stop) => stop !== origin && stop !== homeward)
  // 市人大宾馆 is not 市人大.
  const runsOn = (end: number): boolean =>
    /^[^ ,;。、\ue000]/.test(rest.text.slice(end)) && !OCCASION.test(rest.text.slice(end))
  const goal = goals.length === 1 && !runsOn(goals[0]?.end ?? 0) ? goals[0] : undefined

  const named = [...new Set(names.filter(({ placeId }) => !placeId).map(({ name }) => name))]
  const bearers = named.map((name) => context.people.filter((person) => person.name === name))
  for (const [first, second] of bearers) if (first && second) doubts.push({ code: "namesakes", words: first.name })
  const group = groupOf(rest, named.length)

  const backAt = returns?.index ?? homeward?.at
  const goesAt = Math.max(times[0]?.end ?? 0, times.find(({ phrase }) => phrase?.from.time?.clock)?.end ?? 0)
  const later = times.filter(({ at }) => at >= goesAt && (backAt !== undefined || isRound || waits))
  const earlier = times.filter((time) => !later.includes(time))
  const out = clockOf(earlier, context, null)
  const spans = earlier.filter(({ phrase }) => phrase?.to)
  const back = out && (later.length > 0 ? clockOf(later, context, out) : endOf(spans, out, context))
  const shape = waits ? "WAIT" : backAt !== undefined || isRound || spans.length > 0 ? "RETURN" : "ONE_WAY"
  const isDue = (time: FoundTime): boolean =>
    time.phrase?.bound === "latest" ||
    (goal !== undefined &&
      ARRIVING.includes(goal.lead) &&
      !origin &&
      written.slice(time.end, goal.at + 1).trim().length === 1)

  const left = [...rest.text.matchAll(WORDS)].filter(([words]) => !FILLER.test(words))
  const purposes = left.filter(([words]) => OCCASION.test(words))
  const unread = left.filter((words) => !purposes.includes(words))
  for (const [words] of unread) {
    const [, place] = /^(?:前往|去|到|赴|从)(.+)/.exec(words) ?? []
    doubts.push(place ? { code: "unknownPlace", words: place } : { code: "unread", words })
  }
  // 高远航 is not 高远.
  const isWhole = (name: string): boolean =>
    names.some(
      (found) =>
        found.name === name &&
        !unread.some(
          ({ index, 0: words }) =>
            (index === found.end && !/^(?:前往|去|到|赴|从)/.test(words)) || index + words.length === found.at,
        ),
    )
  const riderIds = bearers.flatMap(([first, second]) =>
    first && !second && isWhole(first.name) ? [first.personId] : [],
  )
  const isUnknown = doubts.some(({ code }) => code === "unknownPlace")
  if (riderIds.length + group.groupCount === 0 && named.length === 0) doubts.push({ code: "noRider", words: "" })
  if ((!goal || fromId === "" || goal.placeId === fromId) && !isUnknown) doubts.push({ code: "noPlace", words: "" })
  if (!out)
    doubts.push({
      code: times.length > 0 ? "unclearTime" : "noTime",
      words: earlier.map(({ words }) => words).join(" "),
    })
  if (out && !back && shape !== "ONE_WAY") doubts.push({ code: "noBack", words: "" })
  const purpose = purposes
    .map(([words]) => words)
    .join(" ")
    .slice(0, 100)
  const toId = goal?.placeId ?? ""
  return { riderIds, ...group, fromId, toId, shape, out, arrive: earlier.some(isDue), back, alone, purpose, doubts }
}
