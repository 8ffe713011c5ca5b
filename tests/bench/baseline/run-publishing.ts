// Publishes a large event twice: run-publishing <people | congress>. Prints "times <JSON of PublishingTimes>".
import { setTimeout as sleep } from "node:timers/promises"
import { importRoomsFile, importRosterFile, importScheduleFile } from "@/lib/cli/demo/import-files"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { eventFor } from "@/lib/core/events/queries/access"
import { saveReplyForm } from "@/lib/core/guest-list/store/form"
import { moveMeetings } from "@/lib/core/meetings/store/move"
import { toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { seatEverybody } from "@/lib/seating/store/seat-everybody"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { answerReplyForm } from "@/lib/workflows/personal-page/store/reply"
import { rewordOutbox } from "@/lib/workflows/publishing/store/reword"
import { previewInput } from "@/lib/workflows/review/schema"
import { previewReview } from "@/lib/workflows/review/store/preview"
import { publishDraft } from "@/lib/workflows/review/store/submit"
import { createSession } from "@/lib/workflows/start/store/session"
import { freePort } from "../../support/free-port"
import { largeEvent, publishUnchecked } from "../../support/large-event"
import { LONDON } from "../../support/office-profile"
import { saveOfficeProfile } from "../../support/save-office-profile"
import { prepared } from "../prepared"
import { startProduct } from "../server/start"
import { done, took } from "../staged-session"
import { middleOf } from "../timed"

/** Milliseconds, and `memory` in MB. A congress has only the two publications. */
export type PublishingTimes = Partial<
  Record<"review" | "publish" | "moveReview" | "move" | "reply" | "page" | "empty" | "memory", number>
>

const NOW = new Date("2027-01-04T09:00:00Z")
const LATER = new Date(NOW.getTime() + 300_000)
const range = (length: number): number[] => Array.from({ length }, (_, at) => at)
const letters = (number: number): string =>
  [...number.toString(26)].map((digit) => String.fromCharCode(97 + Number.parseInt(digit, 26))).join("")
const nameOf = (at: number): string => `Pat Mor${letters(at + 700)}`

/** One session for every 15 people: a keynote, a workshop for each 150, a seated dinner, and open talks with a speaker each. */
async function stageConference(actor, people: number): Promise<string> {
  await saveOfficeProfile(LONDON)
  const workshops = range(people / 150).map((at) => `Lettering ${letters(at)}`)
  const rooms = ["Hall", "Refectory", ...range(20).map((at) => `Room ${at + 1}`)]
  done(
    await importRoomsFile(
      actor,
      Buffer.from(`Room,Capacity\n${rooms.map((room) => `${room},3000`).join("\n")}`),
      "rooms.csv",
    ),
  )
  const details = { title: "Forum", shortTitle: "", startsOn: "2027-01-12", endsOn: "2027-01-15", zone: LONDON.zone }
  const { eventId } = done(await createSession(actor, details))
  const list = range(people).map((at) => `${nameOf(at)},p${at}@example.org,${workshops[at % workshops.length]},Yes`)
  const talks = range(people / 15 - workshops.length - 2).map((at) => {
    const [day, hour] = [13 + (Math.floor(at / 8) % 3), 9 + Math.floor(at / 24)]
    return `2027-01-${day},${hour}:00,${hour}:45,Talk ${letters(at)},Room ${(at % 8) + 1},${nameOf(at)},`
  })
  const programme = [
    "Date,Start,End,Session,Room,Speakers,Attendees",
    `2027-01-12,9:30,10:30,Keynote,Hall,${nameOf(people - 1)},Everyone`,
    ...workshops.map((title, at) => `2027-01-12,14:00,16:00,${title},Room ${at + 1},,`),
    "2027-01-12,19:00,21:00,Dinner,Refectory,,",
    ...talks,
  ]
  done(
    await importRosterFile(actor, eventId, Buffer.from(`Name,Email,Workshop,Dinner\n${list.join("\n")}`), "people.csv"),
  )
  done(await editPlan(importScheduleFile)(actor, eventId, Buffer.from(programme.join("\n")), "programme.csv"))
  done(await seatEverybody(actor, { eventId }))
  done(await saveReplyForm(actor, { eventId, isOpen: true, lastDay: "", mostGuests: 0, guestsAtId: "" }, NOW))
  return eventId
}

async function moveBy(actor, eventId: string, where: object): Promise<void> {
  const { id, revision, roomId, startsAt, endsAt } = await db().meeting.findFirstOrThrow({ where })
  const move = { meetingId: id, revision, roomId, from: toMinutes(startsAt) + 5, to: toMinutes(endsAt) + 5 }
  done(await editPlan(moveMeetings)(actor, { eventId, moves: [move] }))
}

/** The second preview is timed, as on a server that has been running. */
async function timeVersion(actor, eventId: string, number: number): Promise<[number, number]> {
  await db().$executeRaw`VACUUM ANALYZE`
  const choices = previewInput.parse({ eventId })
  const preview = () => took(async () => done(await previewReview(actor, choices, NOW, "en")))
  const { ms, value } = await preview().then(preview)
  const { draftRevision } = (await eventFor(actor, eventId)).event
  const input = { eventId, draftRevision, number, answerBy: null, review: { ...choices, shown: value.shown } }
  return [ms, (await took(async () => done(await publishDraft(actor, input, NOW)))).ms]
}

async function timeConference(actor, people: number): Promise<PublishingTimes & { paths: string[] }> {
  process.env.SMTP_URL = "smtp://mail.invalid"
  process.env.HUIWU_URL = "https://events.invalid"
  const eventId = await stageConference(actor, people)
  const [review, publish] = await timeVersion(actor, eventId, 1)
  const readers = await db().participation.findMany({
    where: { eventId },
    orderBy: { listNumber: "desc" },
    skip: 1,
    take: 8,
  })
  const paths = done(
    await linkTokensFor(
      actor,
      eventId,
      readers.map(({ id }) => id),
    ),
  ).map(({ path }) => path)
  const delegate = await delegateByToken(paths.pop().split("/").at(-1))
  const wording = rewordOutbox(LATER)
  await sleep(300)
  const answer = { reply: "DECLINED", answers: {}, guests: [], diet: "", accessNeeds: "" }
  const reply = await took(async () => done(await editPlan(answerReplyForm)(delegate, answer, NOW)))
  await wording
  await db().$executeRaw`DELETE FROM "OutboxMessage"`
  await moveBy(actor, eventId, { title: "Keynote" })
  const [moveReview, move] = await timeVersion(actor, eventId, 2)
  await db().$executeRaw`DELETE FROM "OutboxMessage"`
  delete process.env.SMTP_URL
  return { review, publish, moveReview, move, reply: reply.ms, paths, memory: process.resourceUsage().maxRSS / 1024 }
}

/** Nobody has a channel, so all 3,000 go on the list of those whom staff notify. */
async function timeCongress(actor): Promise<PublishingTimes> {
  const { eventId, plenaries } = await largeEvent(actor)
  const publish = await middleOf(1, () => publishUnchecked(actor, eventId, NOW))
  await db().$executeRaw`UPDATE "HandMessage" SET "toldAt" = ${NOW}, how = 'group'`
  await moveBy(actor, eventId, { id: plenaries[0] })
  await db().$executeRaw`VACUUM ANALYZE`
  return { publish, move: await middleOf(1, () => publishUnchecked(actor, eventId, LATER)) }
}

/** Each personal page is opened for the first time since the move. The first two warm the server up. */
async function timePages({ data, cookie, made: { paths, ...times } }): Promise<PublishingTimes> {
  process.env.HUIWU_CLOCK = LATER.toISOString()
  const { address, stop } = await startProduct(data, await freePort())
  const open = async (path: string): Promise<void> => {
    const answer = await fetch(address + path, { headers: { cookie: `${cookie.name}=${cookie.value}` } })
    if (!(await answer.text()).includes("</html>") || !answer.ok) throw new Error(`A page answered ${answer.status}`)
  }
  await middleOf(10, () => open("/my-tasks"))
  const empty = await middleOf(21, () => open("/my-tasks"))
  await middleOf(2, () => open(paths.pop()))
  const page = await middleOf(paths.length, () => open(paths.pop()))
  await stop()
  return { ...times, empty, page }
}

const [size] = process.argv.slice(2)
const times =
  size === "congress"
    ? (await prepared(timeCongress)).made
    : await timePages(await prepared((actor) => timeConference(actor, Number(size))))
process.stdout.write(`times ${JSON.stringify(times)}\n`, () => process.exit(0))
