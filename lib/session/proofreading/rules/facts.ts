import { NUMERAL, numberedMeetings, numeralValue } from "@/lib/core/meetings/rules/ordinal"
import { isPlenary } from "@/lib/core/meetings/schema/kinds"
import { folded } from "@/lib/core/names/rules/folded"
import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import { announcements, sentencesOf } from "./announcements"
import { mistakes, type TextSlip } from "./names"
import type { TextContext } from "./text-context"

const SESSION = new RegExp(
  `(?:第?(?<term>${NUMERAL})届)?(?<body>人民代表大会|人大|大会)(?<committee>常务委员会|常委会)?第?(?<session>${NUMERAL})次会议`,
  "gu",
)
/** A sentence that speaks of another time than the meeting's own. */
const OTHER_TIME = /明天|明日|后天|昨天|下次|上次|会后|随后|接着|紧接|将|已|原定|经[^经]{0,16}通过|根据|按照/u

const LEVEL = /[国省市州县区旗镇乡]/u

/**
 * The level, 届 and 次 of a session, compared with the event's. Sessions that are looked back on are left alone, and so are those
 * of other levels, unless both numbers are the event's own.
 */
export function comparedSessions({ text, event: { title } }: TextContext): TextSlip[] {
  const [own] = title.matchAll(SESSION)
  if (!own?.groups) return []
  const { term = "", session = "", committee } = own.groups
  return [...text.matchAll(SESSION)].flatMap(({ 0: wrong, index: at, groups = {} }) => {
    const level = text.charAt(at - 1)
    const ownLevel = title.charAt(own.index - 1)
    const otherBody = Boolean(groups.committee) !== Boolean(committee)
    const otherLevel = LEVEL.test(level) && level !== ownLevel
    const sameNumbers =
      numeralValue(groups.session ?? "") === numeralValue(session) &&
      numeralValue(groups.term ?? "") === numeralValue(term)
    if (!otherBody && otherLevel && sameNumbers && LEVEL.test(ownLevel))
      return { at: at - 1, wrong: level + wrong, right: ownLevel + wrong }
    const other = otherBody || otherLevel
    if (
      other ||
      /^(以来|闭会以来|闭会后|期间|上|通过|批准|确定|精神|代表建议|议案)/u.test(
        text.slice(at + wrong.length, at + wrong.length + 4),
      )
    )
      return []
    const put = (words: string, given: string | undefined, wanted: string, unit: string) =>
      given && wanted && numeralValue(given) !== numeralValue(wanted)
        ? words.replace(given + unit, wanted + unit)
        : words
    const right = put(put(wrong, groups.term, term, "届"), groups.session, session, "次")
    return { at, wrong, right }
  })
}

/** Wrong ordinals of the session, and of the meeting where a text names it as the present one. */
export function ordinalSlips(context: TextContext): TextSlip[] {
  const [own] = numberedMeetings(context.meeting?.title ?? "")
  const isPresent = (words: string): boolean =>
    /现在|今天|本次|主持词|通知|定于|到此/u.test(words) && !OTHER_TIME.test(words) && !/今天[下晚]/u.test(words)
  const present = sentencesOf(context.text).filter(
    ({ words }) => own && (context.kind === "banner" || (context.kind !== "agenda" && isPresent(words))),
  )
  const ofMeeting = present.flatMap((sentence) => {
    const named = numberedMeetings(sentence.words).filter(({ series }) => series === own?.series)
    return named.some(({ number }) => number === own?.number)
      ? []
      : named.map(({ at, words }) => ({ at: sentence.at + at, wrong: words, right: own?.words ?? "" }))
  })
  return [...mistakes(comparedSessions)(context), ...ofMeeting]
}

/** Announced rooms of the office, compared with the meeting's. */
export function comparedPlaces(context: TextContext): TextSlip[] {
  const { rooms } = context.plan
  const own = rooms.find(({ id }) => id === context.meeting?.roomId)
  if (!own) return []
  return announcements(context).flatMap(({ words, at }) => {
    const named = rooms.flatMap((room) =>
      [room.venueName + room.name, room.name].filter((name) => words.includes(name)).map((name) => ({ room, name })),
    )
    const [best] = named.sort(
      (a, b) => b.name.length - a.name.length || Number(b.room === own) - Number(a.room === own),
    )
    if (!best) return []
    const right = best.name === best.room.name ? own.name : own.venueName + own.name
    return { at: at + words.indexOf(best.name), wrong: best.name, right: best.room === own ? best.name : right }
  })
}

/** A banner that names neither the event nor its meeting letter by letter. */
export function bannerSlips(context: TextContext): TextSlip[] {
  const { kind, text, event, meeting } = context
  if (kind !== "banner" || ordinalSlips(context).length > 0) return []
  const own = meeting && !isPlenary(meeting) ? [splitAnnotation(meeting.title).name] : []
  return [event.title, event.shortTitle, ...own].some((title) => folded(text).includes(folded(title)))
    ? []
    : [{ at: 0, wrong: text, right: event.title }]
}

/** Places left open for a name or a date. Those for figures that are only known on the day are meant to be open. */
export const blankSlips = ({ text }: TextContext): TextSlip[] =>
  [...text.matchAll(/(?<![×Xx_A-Za-z])[×Xx_]{2,12}(?![×Xx_A-Za-z人名票张])|某某/gu)].map(({ 0: wrong, index: at }) => ({
    at,
    wrong,
    right: "",
  }))
