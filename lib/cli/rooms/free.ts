import { tz } from "@date-fns/tz"
import { format } from "date-fns/format"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes, type Interval, overlaps } from "@/lib/kernel/interval"
import { type Sentence, sentenceText } from "@/lib/kernel/sentence"
import { dayOf, spanLabel } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import { type Finder, finderFor } from "@/lib/schedule/conflicts/rules/finder/finder"
import { freeTimes, type TimeOffer } from "@/lib/schedule/conflicts/rules/finder/free-times"
import { adHocInput, type FinderInput, inputOfMeeting } from "@/lib/schedule/conflicts/rules/finder/input"
import { momentOf } from "@/lib/schedule/conflicts/rules/finder/moment"
import type { RoomFit } from "@/lib/schedule/conflicts/rules/finder/reasons"
import { roomFits } from "@/lib/schedule/conflicts/rules/finder/room-fits"
import { isMild, timeReasons } from "@/lib/schedule/conflicts/rules/finder/time-reasons"
import { advantageSentence, drawbackSentence, timeSentence } from "@/lib/schedule/conflicts/rules/finder/words"
import { type Prepared, prepare } from "@/lib/schedule/conflicts/rules/prepare"
import { type ReadPlan, readPlan } from "../conflicts/read-plan"
import { sayAsides } from "../files/asides"
import { InputError } from "../input-error"
import type { Options } from "./options"

const STEP = 5
const KNOWN_SHOWN = 12

/** The output and the exit code: 0 found, 1 nothing suitable. */
export type Answer = { text: string; code: 0 | 1 }

function askOf(asked: Options, minutes: number, prepared: Prepared, hours: Interval): FinderInput {
  const { meeting: code, people, layout, equipment } = asked
  if (code === null) return adHocInput({ minutes, people, layout, equipment, hours }, prepared.roster)
  const meetings = prepared.plan.meetings
  const meeting = meetings.find((candidate) => candidate.code === code || candidate.id === code)
  if (!meeting) {
    const known = meetings.slice(0, KNOWN_SHOWN).map((candidate) => candidate.code || candidate.title)
    throw new InputError("no_such_meeting", { meeting: code, known: { list: known } })
  }
  const own = inputOfMeeting(meeting, prepared, hours)
  return {
    ...own,
    minutes: minutes || own.minutes,
    expected: people || own.expected,
    layout: layout || own.layout,
    equipment: equipment.length > 0 ? equipment : own.equipment,
  }
}

/** The days on which recurring meetings matter: the one asked about and its neighbours. */
function daysAround({ slot, within, zone }: Options): { from: string | null; to: string | null } {
  const asked = slot ?? within
  if (!asked) return { from: null, to: null }
  const day = (minutes: number): string => dayOf(fromMinutes(minutes), zone)
  return { from: day(asked.from - DAY), to: day(asked.to + DAY) }
}

/**
 * The answer to a question about free rooms. What could not be read may hold a room: then nothing is promised, and the exit
 * code is 1.
 */
export async function findFree(asked: Options): Promise<Answer> {
  const { schedule: file, rooms, roster, zone, kindNames, year, lang, answers } = asked
  const read = await readPlan({
    file,
    rooms,
    roster,
    zone,
    kindNames,
    year,
    lang,
    answers,
    minutes: null,
    ...daysAround(asked),
  })
  const roomless = read.plan.meetings.filter(({ roomId, from, to, cancelled }) => {
    const isThen =
      from !== null && to !== null && overlaps({ from, to }, asked.slot ?? asked.within ?? { from: 0, to: 0 })
    return isThen && roomId === null && !cancelled
  })
  if (roomless.length > 0) {
    const titles = { list: roomless.slice(0, KNOWN_SHOWN).map(({ title }) => title) }
    read.asides.notes.push({ namespace: "import", key: "notes.without_room", values: { titles } })
  }
  sayAsides(read.asides, lang)
  const answer = answerOf(asked, read)
  const unread = read.asides.left.length
  if (unread === 0) return answer
  const words = wordsFor(lang, "finder")("cli.unread", { count: unread })
  return { text: asked.json ? answer.text : `${answer.text}\n${words}`, code: 1 }
}

/** Rooms for a given time, or times and rooms within a period of one day. */
function answerOf(asked: Options, read: ReadPlan): Answer {
  const { zone, json, lang, within } = asked
  const prepared = prepare(read.plan)
  const day = { from: 0, to: 1440 }
  const t = wordsFor(lang, "finder")
  const inWords = (sentence: Sentence) => sentenceText(t, sentence, { locale: lang, zone })
  const stamp = (minutes: number): string => format(fromMinutes(minutes), "yyyy-MM-dd'T'HH:mmxxx", { in: tz(zone) })
  const roomName = (id: string | null): string => {
    const room = prepared.rooms.get(id ?? "")
    return room ? roomTitle(room) : ""
  }
  const span = (slot: Interval): string => spanLabel(fromMinutes(slot.from), fromMinutes(slot.to), zone, lang)

  if (within) {
    const finder = finderFor(askOf(asked, within.minutes, prepared, day), prepared)
    const stretch = { iso: within.day, from: within.from, to: within.to }
    const offers = freeTimes({ ...finder, ask: { ...finder.ask, hours: day, allowedDays: [] } }, [stretch], STEP)
    const good = offers.filter(({ grade }) => grade !== "poor")
    const asJson = (offer: TimeOffer) => ({
      from: stamp(offer.from),
      to: stamp(offer.to),
      grade: offer.grade,
      room: roomName(offer.roomId),
      rooms: offer.rooms,
      requiredBusy: offer.requiredBusy,
      optionalBusy: offer.optionalBusy,
      reasons: offer.reasons.map((reason) => ({ ...reason, text: inWords(timeSentence(reason, prepared)) })),
    })
    if (json) return { text: JSON.stringify(good.map(asJson), null, 1), code: good.length > 0 ? 0 : 1 }
    const lines = (good.length > 0 ? good.slice(0, KNOWN_SHOWN) : offers.slice(0, 3)).map((offer) => {
      const words = offer.reasons.map((reason) => inWords(timeSentence(reason, prepared)))
      return `  ${span(offer)}  ${t(`grade.${offer.grade}`)}  ${[roomName(offer.roomId), ...words].filter(Boolean).join(" · ")}`
    })
    const head = t("cli.times", { count: good.length, minutes: finder.ask.minutes })
    return { text: [head, ...lines].join("\n"), code: good.length > 0 ? 0 : 1 }
  }

  const length = asked.slot ? asked.slot.to - asked.slot.from : 0
  const finder: Finder = finderFor(askOf(asked, length, prepared, day), prepared)
  const slot = asked.slot ?? finder.ask.now
  if (!slot) throw new InputError("option", { problem: "--day --from --to" })
  const fits = roomFits(finder, slot)
  const count = (verdict: RoomFit["verdict"]): number => fits.filter((fit) => fit.verdict === verdict).length
  const code = count("fits") > 0 ? 0 : 1
  const reasonsOf = (fit: RoomFit) =>
    fit.reasons.map((reason) => ({ ...reason, text: inWords(advantageSentence(reason, prepared)) }))
  const againstOf = (fit: RoomFit) =>
    fit.against.map((drawback) => ({ ...drawback, text: inWords(drawbackSentence(drawback, prepared)) }))
  if (json) {
    const list = fits.map((fit) => ({
      room: roomName(fit.roomId),
      verdict: fit.verdict,
      from: stamp(fit.slot.from),
      to: stamp(fit.slot.to),
      layout: fit.layout,
      capacity: fit.capacity,
      expected: fit.expected,
      reasons: reasonsOf(fit),
      against: againstOf(fit),
    }))
    return { text: JSON.stringify(list, null, 1), code }
  }
  const trouble = timeReasons(finder, momentOf(finder, slot.from, slot.to)).filter((reason) => !isMild(reason))
  const lines = fits.map((fit) => {
    const words = [...againstOf(fit), ...(fit.verdict === "no" ? [] : reasonsOf(fit))].map(({ text }) => text)
    return `  ${t(`verdict.${fit.verdict}`)}  ${roomName(fit.roomId)}  ${words.join(" · ")}`
  })
  const head = t("cli.rooms", { when: span(slot), fits: count("fits"), near: count("near") })
  const warn = trouble.map((reason) => `  ! ${inWords(timeSentence(reason, prepared))}`)
  return { text: [head, ...warn, ...lines].join("\n"), code }
}
