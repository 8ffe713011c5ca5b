import { clockText, DAY } from "@/lib/kernel/day-minutes"
import { enumerated } from "@/lib/kernel/listed"
import { type FoundTime, timesIn } from "@/lib/kernel/when/find"
import { minutesMeant, readingsOf, type WhenContext } from "@/lib/kernel/when/meaning"
import { NAME_MARK } from "@/lib/kernel/when/time-words"
import { dayOf, instantOf, minuteOfDay } from "@/lib/kernel/zoned"
import { type RequestShape, RIDERS_HOME } from "../schema/request"
import { dayNamed } from "./line-day"
import { type FoundPerson, type FoundStop, type KnownNames, namesIn, Rest } from "./line-names"
import { BEGINS_PURPOSE, NAMES_OCCASION, NAMES_PLACE, OCCASION } from "./line-purpose"

export type LineContext = WhenContext & KnownNames

/** What keeps a line from being a request as it stands. `words` are those of the line, and `among` the persons whom they may mean. */
export type LineDoubt = {
  readonly code:
    | ("noRider" | "namesakes" | "fetcher")
    | ("noPlace" | "unknownPlace" | "severalPlaces" | "unknownStart" | "whoseHome" | "noHome")
    | ("noTime" | "unclearTime" | "leaveOrArrive" | "noBack" | "vagueBack")
    | ("unread" | "unused" | "perhapsPurpose" | "notNew")
  readonly words: string
  readonly among?: readonly string[]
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
  /** The day of the way there, which may be clear though its time is not. */
  readonly day: string
  readonly out: Clock | null
  readonly arrive: boolean
  readonly back: Clock | null
  readonly alone: boolean
  readonly purpose: string
  readonly doubts: readonly LineDoubt[]
}

const ARRIVING = ["赶到", "到达", "抵达", "到"]
const FILLER =
  /^(?:[和与及同跟于在接送陪他她请]|[接送][站机]|申请|[用要派坐]车|出发|需要|一起|单程|一[趟下]|麻烦|安排|派?一?[辆台部个]车|谢谢|带队|随行|同行|一同|必须|务必|[要须需得])+$/
const BRINGS = /(?:带[上着]?|[叫捎]上|还有)$/
/** 给赵主任安排个车: what stands before and after the rider. */
const ORDERED_FOR = { before: /[给为帮替]$/, after: /^[^ ,;。]*?(?:安排|申请|[派要订叫][一个辆台部]*车)/ }
/** What calls off or changes a request that there is. */
const NOT_NEW =
  /不[再用]?去|不(?:用|要|需要)派?车|不用[派接送]了|(?:^|[ ,;。请])(?:取消|撤销)|(?:取消|撤销)(?:了|[用派]车|行程|申请|$|[ ,;。])|(?<![整修技棚])改(?:[到成为在去]|期)|(?:推迟|延期|提前)[到至](?=[\d今明后周上下晚])/
/** What follows a time of being there, and one of leaving, without a place of its own. */
const THERE = new RegExp(
  `^ ?(?:必须|务必|一定|需?要|[须需得]|准时)*(?:赶到|到达|抵达|到会?场?)(?=$|[ ,;。${NAME_MARK}])`,
)
const LEAVES = /^ ?(?:出发|动身|发车|走(?!访))/
/** What follows the time of somebody who is fetched. */
const COMES_IN = /^ ?(?:到站|落地)/
/** What puts places in their order. */
const IN_TURN = /(?:先|(?:然后|接着|随后)再?|再)(?=前往|[去到赴])/g
const AFTERWARDS = /(?:开完会?|散会后?|会后|办完事?|结束后)再?$/
const AFTER_UNKNOWN = new RegExp(`(?<=(?:前往|去|到|赴)[^ ,;。、${NAME_MARK}]{2,})${OCCASION}[^ ,;。、${NAME_MARK}]*`)
const FETCHES = /^ ?接(?![待受访洽])/
const TO_UNKNOWN = /^(?:前往|去|到|赴)(.+)/
const FROM_UNKNOWN = /^(?:前往|去|到|赴|在)(.+)接[他她站机]?$|^从(.+?)(?:出发|接)?$/
const GROUP = new RegExp(`([^ ,;。、${NAME_MARK}\\d]{0,12}?) ?(\\d{1,3}|[一两二三四五六七八九十]) ?个?[人位名]`)
const WORDS = new RegExp(`[^ ,;。、!:()${NAME_MARK}]+`, "g")
const LONGEST_PURPOSE = 100
/** Without 上午 or 下午, a car is wanted between these minutes of the day. */
const DAYTIME = { from: 6 * 60, to: 18 * 60 }

/** The one moment that some times mean together, such as 明天 and 下午3点; null when there are none or several. */
function clockOf(times: readonly FoundTime[], context: WhenContext, after: Clock | null): Clock | null {
  const read = times.flatMap(({ phrase, words }) => (phrase ? [{ phrase, words }] : []))
  const dated = read.filter(({ phrase }) => phrase.from.origin || phrase.from.shift)
  const clocked = read.flatMap(({ phrase }) => (phrase.from.time?.clock ? [phrase.from.time] : []))
  if (read.length < times.length || dated.length > 1 || clocked.length > 1) return null
  // 一个小时后 counts from the moment before it, and 后天 from today.
  const since = (after && instantOf(after.day, clockText(after.minute), context.zone)) ?? context.now
  const moments = dated.flatMap(({ phrase, words }) =>
    readingsOf({ words, phrase: { ...phrase, to: null } }, phrase.from.origin ? context : { ...context, now: since }),
  )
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
  const name = words.replace(/^[和与及带送]|^接(?!待)|[等共]$|一行$/g, "")
  // 崔毅等3人 are three with him, and 崔毅、高远2人 are these two.
  const isTotal = name === "" && (/[等共]$|一行$/.test(words) || (words === "" && count === riders))
  const groupCount = Math.max(0, isTotal ? count - riders : count)
  return { groupName: groupCount === 0 ? "" : name || "随行人员", groupCount }
}

type Unread = { readonly words: string; readonly at: number }

/** 高远航 is not 高远, and 李长孙主任 is not 孙主任. */
const runsInto = ({ words, at }: Unread, person: FoundPerson): boolean =>
  (at === person.end && !person.titled && !/^(?:前往|去|到|赴|从)/.test(words)) ||
  (at + words.length === person.at && !/[接送陪]$/.test(words))

function doubtOf(unread: Unread, persons: readonly FoundPerson[], written: string): LineDoubt {
  const [, fetchedAt, start = fetchedAt] = FROM_UNKNOWN.exec(unread.words) ?? []
  if (start) return { code: "unknownStart", words: start }
  const [, place] = TO_UNKNOWN.exec(unread.words) ?? []
  if (place) return { code: "unknownPlace", words: place }
  const parts = [
    { ...unread, end: unread.at + unread.words.length },
    ...persons.filter((person) => runsInto(unread, person)),
  ]
  const words = written.slice(Math.min(...parts.map(({ at }) => at)), Math.max(...parts.map(({ end }) => end)))
  return { code: "unread", words }
}

/** Where the ride begins, and the places that are left for its end. Whoever is fetched somewhere rides from there. */
function wayOf(stops: readonly FoundStop[], written: string, baseId: string, startsUnknown: boolean) {
  const fetchedAt = stops.find(({ end }) => FETCHES.test(written.slice(end)))
  const start = stops.find(({ lead, end }) => /从|由|自/.test(lead) || written.startsWith("出发", end))
  const origin = fetchedAt ?? start
  const fromId = origin?.placeId ?? (startsUnknown ? "" : baseId)
  const homeward = stops.find((stop, at) => at > 0 && stop !== origin && stop.lead === "回" && stop.placeId === fromId)
  // In 从机关去高铁站接 only the car starts at the base.
  const ofCar = start?.placeId === baseId ? start : undefined
  const goals = stops.filter((stop) => stop !== origin && stop !== homeward && stop !== ofCar)
  return { fetchedAt, origin, fromId, homeward, goals }
}

type Saying = "leave" | "arrive" | "open"

/** Marks out the words by which a time says itself what it is: 10点要到, 8点走. */
function sayingsIn(times: readonly FoundTime[], rest: Rest, fetches: boolean): Map<FoundTime, Saying> {
  const sayings = new Map<FoundTime, Saying>()
  for (const time of times) {
    const after = rest.text.slice(time.end)
    const [there] = THERE.exec(after) ?? []
    const [words] = there ? [there] : (LEAVES.exec(after) ?? (fetches ? COMES_IN.exec(after) : null) ?? [])
    if (!words) continue
    sayings.set(time, there ? "arrive" : "leave")
    rest.mark(time.end, time.end + words.length)
  }
  return sayings
}

/** A time before 到 is one of being there, wherever the riders are named. In 10点从家到机关 it belongs to the start. */
function sayingOf(
  time: FoundTime,
  written: string,
  purposes: readonly Unread[],
  goal?: FoundStop,
  startAt?: number,
): Saying {
  if (time.phrase?.bound === "latest") return "arrive"
  // 10点开会 is when the meeting begins.
  if (purposes.some(({ at }) => at >= time.end && written.slice(time.end, at).trim() === "")) return "open"
  if (!goal || !ARRIVING.includes(goal.lead)) return "leave"
  if (startAt !== undefined && (startAt >= time.end || goal.at < time.end)) return "leave"
  const between = written.slice(time.end, goal.at)
  if (/出发|动身/.test(between)) return "leave"
  return goal.at < time.end || /[送接]/.test(between) ? "open" : "arrive"
}

/** Reads a request such as "明天上午9点 徐主任 去市人大 下午4点回". A name or a place counts only when it is known, whole and unique. */
export function readLine(line: string, context: LineContext): ReadLine {
  const written = line.normalize("NFKC")
  if (NOT_NEW.test(written)) return { ...readLine("", context), doubts: [{ code: "notNew", words: "" }] }
  const rest = new Rest(written)
  for (const { 0: words, index } of written.matchAll(IN_TURN)) rest.mark(index, index + words.length)
  const { persons, stops } = namesIn(rest, context)
  const brought = persons.filter(({ at }) => {
    const [words = ""] = BRINGS.exec(rest.text.slice(0, at)) ?? []
    rest.mark(at - words.length, at)
    return words !== ""
  })
  for (const { at, end } of persons)
    if (ORDERED_FOR.before.test(rest.text.slice(0, at)) && ORDERED_FOR.after.test(rest.text.slice(end)))
      rest.mark(at - 1, at)
  const alone = rest.take(/不拼车|不合乘|专车|单独用车/) !== null
  const waits = rest.take(/(?:车辆?|司机)?(?:原地)?(?:等候|等待)|车等着?/) !== null
  const isRound = rest.take(/往返|来回/) !== null
  const returns = rest.take(/返回|返程|回程|接回|回来|回(?=$|[ ,;。\ue000])/)
  const afterwards = returns && AFTERWARDS.exec(rest.text.slice(0, returns.index))
  if (afterwards) rest.mark(afterwards.index, returns.index)
  const times = timesIn(rest.text)
  for (const { at, end } of times) rest.mark(at, end)
  const sayings = sayingsIn(times, rest, /接(?![待受访洽回着])/.test(written))
  const afterUnknown = rest.take(AFTER_UNKNOWN)
  const group = groupOf(rest, new Set(persons.map(({ ids }) => `${ids}`)).size)
  const left = [...rest.text.matchAll(WORDS)]
    .map(({ 0: words, index: at }) => ({ words, at }))
    .filter(({ words }) => !FILLER.test(words))
  const followsPlace = ({ at }: Unread): boolean => stops.some(({ end }) => end === at)
  const stated = left.filter((part) => (followsPlace(part) ? BEGINS_PURPOSE : NAMES_OCCASION).test(part.words))
  const guessed = left.filter(
    (part) =>
      !stated.includes(part) &&
      followsPlace(part) &&
      !NAMES_PLACE.test(part.words) &&
      !/^[接送再去到]/.test(part.words) &&
      !persons.some((person) => runsInto(part, person)),
  )
  const purposes = left.filter((part) => stated.includes(part) || guessed.includes(part))
  if (afterUnknown) purposes.push({ words: afterUnknown[0], at: afterUnknown.index })
  const unread = left.filter((words) => !purposes.includes(words))
  const doubts = unread.map((words) => doubtOf(words, persons, written))
  const has = (wanted: LineDoubt["code"]): boolean => doubts.some(({ code }) => code === wanted)
  const doubt = (code: LineDoubt["code"], parts: readonly { words: string }[] = []): void => {
    doubts.push({ code, words: parts.map(({ words }) => words).join(" ") })
  }

  const baseId = context.baseId ?? ""
  const { fetchedAt, origin, fromId, homeward, goals } = wayOf(stops, written, baseId, has("unknownStart"))
  const fetchAt = fetchedAt?.at ?? unread.find(({ words }) => FROM_UNKNOWN.exec(words)?.[1])?.at
  const runsOn = (end: number): boolean =>
    unread.some(({ at, words }) => at === end && !/^[接送]/.test(words) && NAMES_PLACE.test(words))
  const goal = goals.length === 1 && !runsOn(goals[0]?.end ?? 0) ? goals[0] : undefined
  const toId = goal?.placeId ?? (fetchAt !== undefined && goals.length === 0 && !has("unknownPlace") ? baseId : "")

  // In 高远去高铁站接孙立军 the first may drive, ride along or only ask.
  const fetchers = persons.filter(
    (person) => fetchAt !== undefined && (person.at < fetchAt || brought.includes(person)),
  )
  const fetched = persons.filter((person) => !fetchers.includes(person))
  const named = (fetched.length + group.groupCount > 0 ? fetched : persons).filter(
    (person) => !unread.some((words) => runsInto(words, person)),
  )
  const riderIds = [...new Set(named.flatMap(({ ids }) => (ids.length === 1 ? ids : [])))]
  for (const { words, ids } of named) if (ids.length > 1) doubts.push({ code: "namesakes", words, among: ids })
  if (fetchers.length > 0) doubt("fetcher", fetchers)
  if (persons.length + group.groupCount === 0) doubt("noRider")
  if ([fromId, toId].includes(RIDERS_HOME) && new Set(named.map(({ ids }) => `${ids}`)).size > 1) doubt("whoseHome")
  const lacksStart = fromId === "" && !has("unknownStart")
  const wanted = [...goals, ...doubts.filter(({ code, words }) => code === "unknownPlace" && words.length > 1)]
  const isTour = wanted.length > 1 && goals.every(({ lead }) => lead !== "回")
  if (isTour) doubts.push({ code: "severalPlaces", words: enumerated(wanted.map(({ words }) => words)) })
  if (lacksStart || ((toId === "" || toId === fromId) && !has("unknownPlace") && !isTour)) doubt("noPlace")
  if (!goal && goals.length > 0 && !isTour) doubt("unused", goals)

  const clocked = times.filter(({ phrase }) => phrase?.from.time?.clock)
  // 接他回来 is one way.
  const backAt = fetchAt !== undefined && clocked.length < 2 ? undefined : (returns?.index ?? homeward?.at)
  const goesAt = Math.max(times[0]?.end ?? 0, clocked[0]?.end ?? 0)
  const later = times.filter(({ at }) => at >= goesAt && (backAt !== undefined || isRound || waits))
  const earlier = times.filter((time) => !later.includes(time))
  const out = clockOf(earlier, context, null)
  const spans = earlier.filter(({ phrase }) => phrase?.to)
  const back = out && (later.length > 0 ? clockOf(later, context, out) : endOf(spans, out, context))
  const shape = waits ? "WAIT" : backAt !== undefined || isRound || spans.length > 0 ? "RETURN" : "ONE_WAY"
  const time = earlier.find((found) => clocked.includes(found)) ?? earlier.at(-1)
  const startAt = origin?.at ?? unread.find(({ words }) => FROM_UNKNOWN.test(words))?.at
  const saying = time && fetchAt === undefined && (sayings.get(time) ?? sayingOf(time, written, stated, goal, startAt))
  if (!out) doubt(times.length > 0 ? "unclearTime" : "noTime", earlier)
  if (out && saying === "open") doubt("leaveOrArrive", earlier)
  const vague = [...(afterwards ? [{ words: afterwards[0] }] : []), ...later]
  if (out && !back && vague.length > 0 && !later.some((found) => clocked.includes(found))) doubt("vagueBack", vague)
  else {
    if (out && !back && shape !== "ONE_WAY") doubt("noBack")
    if (!back && later.length > 0) doubt("unused", later)
  }

  if (guessed.length > 0) doubt("perhapsPurpose", guessed)
  const occasion = purposes.map(({ words }) => words).join(" ")
  const purpose = occasion.slice(0, LONGEST_PURPOSE)
  if (purpose !== occasion) doubt("unused", [{ words: occasion.slice(LONGEST_PURPOSE) }])
  const arrive = saying === "arrive"
  const day = out?.day ?? dayNamed(earlier, context)
  return { riderIds, ...group, fromId, toId, shape, day, out, arrive, back, alone, purpose, doubts }
}
