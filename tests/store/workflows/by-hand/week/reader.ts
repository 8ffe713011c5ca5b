// Reads a text sentence by sentence, by the names and times in it. All that the week assumes about wording is in this file.

import * as cast from "./cast"

export type Statement = {
  readonly sentence: string
  /** The key of a fact, or "bus" for all of the reader's rides, or "leave". */
  readonly key: string
  readonly values: cast.Values
  /** What it gives as the earlier values. */
  readonly old: cast.Values
  readonly isLoss: boolean
  /** The people whom its line addresses, if it begins with names. */
  readonly names: readonly string[]
}
type Token = { readonly value: string; readonly index: number; readonly isOld: boolean }

export const isFirstNotice = (text: string): boolean =>
  /会期：|会议安排已发布|会议通知：县人大二次会议|二次会议即将召开/.test(text)
export const isForStaff = (text: string): boolean => text.includes("请工作人员留意")
export const isCalledBack = (text: string): boolean => text.includes("请按日程出席")
/** Reminders, decisions on leave and the report of a reply through a link are due although no fact has changed. */
export const needsNoNews = (text: string): boolean => /即将到期|尚未接收|已逾期|请假|销假|您的答复已更改/.test(text)
/** A request to confirm is due only while its reader has a post to confirm. */
export const asksToConfirm = (text: string, facts: cast.Facts): boolean =>
  text.includes("班次尚未确认") && Object.values(facts).some(({ isConfirmed }) => isConfirmed === false)

/** The meetings which a text says that this reader chairs. */
export function chairedIn({ way, text }: cast.Message, name: string): string[] {
  if (text.includes(`主持：${name}`)) return [cast.SMALL_MEETING]
  const lines = text
    .split("\n")
    .filter((line) => /您.{0,60}主持/.test(line) && (way !== "group" || line.includes(name)))
  return cast.MEETINGS.filter((title) => lines.some((line) => line.includes(title)))
}

/** Stands for the reader in the key of their own role on the stage. */
export const OWN_STAGE = cast.stageKey("您")

/** Whether each person whom a sentence names as a chair or speaker loses that role, by `stageKey`. */
function stageIn(sentence: string): [key: string, isLoss: boolean][] {
  if (/不安排您发言/.test(sentence)) return [[OWN_STAGE, true]]
  if (/您.{0,60}(发言|主持)/.test(sentence)) return [[OWN_STAGE, false]]
  return sentence
    .split("，")
    .filter((clause) => /发言|主持/.test(clause))
    .flatMap((clause) =>
      cast.PEOPLE.filter((name) => clause.includes(name)).map((name): [string, boolean] => [
        cast.stageKey(name),
        /原由|不再/.test(clause),
      ]),
    )
}

const LOSS = /取消|不再|无需|无须|退掉/
const LEAVE_GRANTED = /请假(已登记|申请已获批准)/
const OLD_PART =
  /(?:原定|原为|(?<!改)由(?!您)|从).*?(?=[，）改换]|推迟|提前|调整|$)|（原[^定为）]{1,60}）|(?:时间|地点|座位) [^→]{1,60}→/g
const NOISE = /https?:\S+|（?(?:周|星期)[一二三四五六日]）?/g
const DAY = /\d{1,2}(?=日)/g
const TIME = /(?:下午|晚上)? ?\d{1,2}:\d\d/g
const anyOf = (words: readonly string[]): RegExp => new RegExp(words.join("|"), "g")
const PLACES: Partial<Record<cast.Kind, RegExp>> = {
  meeting: anyOf([cast.HALL, ...cast.ROOMS]),
  seat: /\d{1,2}排\d{1,2}(?=[座号])/g,
  bed: anyOf(cast.BEDROOMS.map((room) => `\\b${room}\\b`)),
  bus: anyOf(cast.BUSES),
  meal: anyOf(cast.CANTEENS),
  post: anyOf([...cast.POST_PLACES, ...cast.ROOMS]),
  stop: anyOf(cast.STOP_PLACES),
  car: /浙A·\d{5}/g,
}

function clockTime(written: string): string {
  const [hour, minute] = written.match(/\d+/g)
  const isAfternoon = /下午|晚上/.test(written) && Number(hour) < 12
  return `${Number(hour) + (isAfternoon ? 12 : 0)}:${minute}`.padStart(5, "0")
}

const keyOfTime = (time: string): string | undefined =>
  Object.keys(cast.STARTS).find((key) => (Number(cast.STARTS[key].slice(-2)) - Number(time.slice(-2))) % 30 === 0)

function tokensIn(sentence: string, pattern: RegExp | undefined): Token[] {
  const oldParts = [...sentence.matchAll(OLD_PART)]
  return [...(pattern ? sentence.matchAll(pattern) : [])].map(({ 0: value, index }) => ({
    value,
    index,
    isOld: LOSS.test(sentence) || oldParts.some((part) => index >= part.index && index < part.index + part[0].length),
  }))
}

/** What a sentence is about. `topic`: the meeting that the text has named last. */
function keysIn(sentence: string, topic: string | undefined): string[] {
  if (/^预计.*到达$/.test(sentence)) return [cast.ARRIVAL]
  if (sentence.includes("有表决权")) return [cast.VOTE]
  // A room that stands beside a post is the place of that post.
  const posts = cast.POSTS.filter((post) => sentence.includes(post))
  if (posts.length > 0) return posts
  const has = (kind: cast.Kind): boolean => sentence.search(PLACES[kind]) >= 0
  const timed = (sentence.match(TIME) ?? []).map(keyOfTime).filter(Boolean)
  const hasTimed = (kind: cast.Kind): boolean => timed.some((key) => cast.kindOf(key) === kind)
  const keys = [...timed, ...[...cast.MEALS, cast.TASK].filter((name) => sentence.includes(name))]
  const isLoss = LOSS.test(sentence)
  if (has("seat") || (isLoss && sentence.includes("座位"))) keys.push(`seat at ${topic}`)
  if (has("bed") || (isLoss && /房间|床位/.test(sentence))) keys.push("bed")
  if (has("bus") && !hasTimed("bus")) keys.push("bus")
  if (has("car")) keys.push("car")
  if (LEAVE_GRANTED.test(sentence)) keys.push("leave")
  if (topic && !hasTimed("meeting") && (has("meeting") || (keys.length === 0 && sentence.includes(topic))))
    keys.push(topic)
  return [...new Set(keys)]
}

function valuesIn(sentence: string, key: string, isOld: boolean): cast.Values {
  const kind = cast.kindOf(key)
  const tokens = (pattern?: RegExp): Token[] => tokensIn(sentence, pattern).filter((token) => token.isOld === isOld)
  const time = tokens(TIME).findLast(({ value }) => key === cast.ARRIVAL || keyOfTime(value) === key)
  const day = tokens(DAY).findLast(({ index }) => key in cast.STARTS && (!time || index < time.index))
  const places = tokens(PLACES[kind])
  // A sentence that names both buses puts nobody on either.
  const place = kind === "bus" && places.length > 1 ? undefined : places.at(-1)
  const values = { day: day?.value, time: time && clockTime(time.value), place: place?.value.replace("排", "/") }
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value))
}

export function readText(text: string): Statement[] {
  const statements: Statement[] = []
  let topic: string | undefined
  for (const line of text.replace(NOISE, " ").split("\n")) {
    const names = [...cast.READERS, cast.NEWCOMER].filter((name) => line.split("：")[0].includes(name))
    for (const sentence of line.split(/[。；]/)) {
      topic = cast.MEETINGS.find((title) => sentence.includes(title)) ?? topic
      const stage = sentence.includes(cast.PLENARIES[1]) ? stageIn(sentence) : []
      for (const [key, isLoss] of stage) statements.push({ sentence, key, values: {}, old: {}, isLoss, names })
      // That another speaker is dropped does not cancel the meeting.
      if (stage.some(([key]) => key !== OWN_STAGE)) continue
      for (const key of keysIn(sentence, topic)) {
        const isLoss = LOSS.test(sentence)
        // A bus without a day goes on the day that the text gives for its meeting.
        const day = statements.findLast((other) => key.startsWith("bus ") && key.endsWith(` ${other.key}`))?.values.day
        const stated = valuesIn(sentence, key, false)
        const values = day && stated.time ? { day, ...stated } : stated
        const old = valuesIn(sentence, key, true)
        if (isLoss || key === "leave" || key === cast.VOTE || Object.keys({ ...values, ...old }).length > 0)
          statements.push({ sentence, key, values, old, isLoss, names })
      }
    }
  }
  return statements
}

/** What a message to staff says of meetings. */
export const readStaffNews = (text: string): Statement[] =>
  readText(text).filter(({ key }) => cast.kindOf(key) === "meeting")
