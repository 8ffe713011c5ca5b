import type { ServerResponse } from "node:http"
import { addMinutes } from "date-fns"
import { beforeAll, beforeEach, expect, it } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { liaisonsOf } from "@/lib/integration/neighbours/queries/joint"
import { neighboursFor } from "@/lib/integration/neighbours/queries/neighbours"
import { requestsFor } from "@/lib/integration/neighbours/queries/requests"
import { requestStamp } from "@/lib/integration/neighbours/rules/request-state"
import { answerInput, saveNeighbourInput, saveRequestInput } from "@/lib/integration/neighbours/schema/inputs"
import { importBusyFile, matchName, removeFeed, subscribe } from "@/lib/integration/neighbours/store/feeds"
import { fetchDueFeeds, fetchFeed } from "@/lib/integration/neighbours/store/fetch"
import { saveJoint } from "@/lib/integration/neighbours/store/joint"
import {
  handOutBusyFile,
  readShareLink,
  removeNeighbour,
  saveNeighbour,
  setShareLink,
  shareWith,
} from "@/lib/integration/neighbours/store/neighbours"
import { answerRequest, saveRequest, withdrawRequest } from "@/lib/integration/neighbours/store/requests"
import { sentenceText } from "@/lib/kernel/sentence"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { appointmentInput } from "@/lib/schedule/bookings/schema"
import { createAppointment } from "@/lib/schedule/bookings/store/appointments"
import { conflictPlanOf } from "@/lib/schedule/conflicts/queries/plan"
import { findConflicts } from "@/lib/schedule/conflicts/rules/conflicts"
import { prepare } from "@/lib/schedule/conflicts/rules/prepare"
import { findingSentence } from "@/lib/schedule/conflicts/rules/words"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { previewMeeting } from "@/lib/workflows/small-meetings/queries/preview"
import { previewInput } from "@/lib/workflows/small-meetings/schema"
import { officeEntries } from "@/lib/workflows/today/queries/calendar"
import { todayFor } from "@/lib/workflows/today/queries/today"
import { freshDatabase } from "@/tests/support/database"
import { localServer } from "@/tests/support/local-server"
import { accepted, MONDAY, refusalOf, type SmallOffice, smallOffice } from "@/tests/support/small-office"
import { makeUser } from "@/tests/support/users"

freshDatabase()

let office: SmallOffice
let neighbourId: string
beforeAll(async () => {
  office = await smallOffice("县人大办", ["徐兰毅", "崔毅"])
  const members = { create: office.personIds.map((personId) => ({ personId })) }
  await db().body.create({ data: { name: "主任会议", kind: "chairpersons", members } })
})
beforeEach(async () => {
  if (neighbourId) accepted(await removeNeighbour(office.admin, { neighbourId }))
  neighbourId = accepted(await saveNeighbour(office.admin, saveNeighbourInput.parse({ name: "县政府办" }), MONDAY)).id
})

const SOURCE = "县政府办 · 数据截至 2027年3月1日 09:00"
/** Another installation's calendar. Entries are a name, a day of March and two hours in UTC. */
const theirs = (entries: [string, string, string, string][], written = "20270301T010000Z"): string =>
  [
    `BEGIN:VCALENDAR\nX-HUIWU-BUSY:${written}`,
    ...entries.map(
      ([name, day, from, to]) =>
        `BEGIN:VEVENT\nUID:${name}.${day}${from}\nSUMMARY:${name}\nDTSTART:202703${day}T${from}00Z\nDTEND:202703${day}T${to}00Z\nEND:VEVENT`,
    ),
    "END:VCALENDAR",
  ].join("\n")
const bring = (text: string) =>
  importBusyFile(office.admin, { neighbourId, name: "忙闲.ics", bytes: Buffer.from(text) }, MONDAY)
const stateNow = async () => (await neighboursFor(office.admin, MONDAY))[0]
const holds = () => db().occupancy.count({ where: { cause: "NEIGHBOUR" } })

async function clashesOf(eventId: string): Promise<string[]> {
  const plan = await conflictPlanOf((await eventFor(office.admin, eventId)).event)
  const wording = { locale: "zh-CN", zone: plan.zone } as const
  return findConflicts(plan)
    .filter(({ kind }) => kind === "person_twice")
    .map((finding) => sentenceText(wordsFor("zh-CN", "conflicts"), findingSentence(finding, prepare(plan)), wording))
}

it("only the chosen people's names and times leave, by a link that can be ended", async () => {
  const { admin, personIds } = office
  const time = { title: "干部谈话", day: "2027-03-04", from: "09:00", to: "10:00" }
  for (const personId of personIds)
    accepted(await createAppointment(admin, appointmentInput.parse({ ...time, personId })))
  await office.hold({ day: "2027-03-05" })
  accepted(await bring(theirs([["徐兰毅", "06", "0100", "0200"]])))
  accepted(await shareWith(admin, { neighbourId, personIds: [personIds[0]] }))
  const organiser = await makeUser("别处的组织者", "ORGANISER")
  expect(refusalOf(await shareWith(organiser, { neighbourId, personIds }))).toBe("no_such_person")
  accepted(await setShareLink(admin, { neighbourId, open: true }))
  const token = (await stateNow()).path.split("/")[2]
  const text = await readShareLink(token, MONDAY)
  expect(text.match(/DTSTART:\w+/g)).toEqual(["DTSTART:20270304T010000Z", "DTSTART:20270305T020000Z"])
  expect(text.match(/SUMMARY:\S+/g)).toEqual(["SUMMARY:徐兰毅", "SUMMARY:徐兰毅"])
  expect(text).not.toMatch(new RegExp(`干部谈话|座谈会|会议室|崔毅|${personIds[0]}`))
  expect(accepted(await handOutBusyFile(admin, neighbourId, MONDAY)).text).toBe(text)
  for (const open of [false, true]) accepted(await setShareLink(admin, { neighbourId, open }))
  expect(await readShareLink(token, MONDAY)).toBeNull()
})

it("their times count in conflicts, the form, the leaders' day and the week, with source and age", async () => {
  const { admin, personIds } = office
  const file = theirs([
    ["徐兰毅", "09", "0230", "0400"],
    ["崔毅", "01", "0700", "0800"],
    ["贺振华", "09", "0200", "0300"],
  ])
  for (const _ of [1, 2]) accepted(await bring(file))
  const { eventId, meetingId } = await office.hold()
  expect(await clashesOf(eventId)).toEqual([expect.stringContaining(`“${SOURCE}”，重叠 60 分钟`)])
  const form = previewInput.parse({ personIds, meetingId, day: "2027-03-09", from: "10:00", to: "11:00", endDay: "" })
  expect(accepted(await previewMeeting(admin, form, MONDAY)).busy).toEqual({ [personIds[0]]: [SOURCE] })
  const today = await todayFor(admin, MONDAY)
  expect(today.leaders.find(({ name }) => name === "崔毅").blocks).toMatchObject([{ title: SOURCE }])
  expect(today.meetings).toEqual([])
  expect(await officeEntries(admin, today.span, "en")).toMatchObject([{ title: expect.stringContaining("as of") }])

  expect(refusalOf(await bring(theirs([], "20270228T010000Z")))).toBe("busy_file_older")
  const [feed] = (await stateNow()).feeds
  const nameId = feed.names.find(({ name }) => name === "徐兰毅").id
  accepted(await matchName(admin, { nameId, personIds: [] }, MONDAY))
  accepted(await bring(file))
  expect([await clashesOf(eventId), await holds()]).toEqual([[], 1])
  accepted(await removeFeed(admin, { feedId: feed.id }, MONDAY))
  expect(await holds()).toBe(0)
})

it("a feed that is slow, huge, broken or gone keeps its last good state, and says since when", async () => {
  const good = theirs([["崔毅", "12", "0100", "0200"]])
  let answer = (response: ServerResponse): unknown => response.end(good)
  const { url, received } = await localServer((response, { path }) =>
    path === "/old" ? response.writeHead(301, { location: "/new" }).end() : answer(response),
  )
  expect(accepted(await subscribe(office.admin, { neighbourId, url: `${url}/old` }, MONDAY))).toEqual({ read: true })
  await fetchDueFeeds(() => addMinutes(MONDAY, 9))
  expect(received).toHaveLength(2)
  const [feed] = (await stateNow()).feeds
  const failures: [string, typeof answer][] = [
    ["slow", (response) => response.write(good.slice(0, 20))],
    ["huge", (response) => response.end("x".repeat(5 * 2 ** 20 + 1))],
    ["broken", (response) => response.end(good.replace("END:VCALENDAR", ""))],
    ["unreachable", (response) => response.destroy()],
    ["status", (response) => response.writeHead(302, { location: "/new" }).end()],
    ["gone", (response) => response.writeHead(404).end()],
  ]
  for (const [at, [fault, fail]] of failures.entries()) {
    answer = fail
    await fetchFeed(feed, addMinutes(MONDAY, 10 + at), fault === "slow" ? 0.05 : undefined)
    expect((await stateNow()).feeds).toMatchObject([{ fault, asOf: MONDAY, failingSince: addMinutes(MONDAY, 10) }])
    expect(await holds()).toBe(1)
  }
  const later = addMinutes(MONDAY, 80)
  expect((await waitingFor(office.admin, later)).map(({ code }) => code)).toContain("neighbour_feed_failing")
  answer = (response) => response.end(theirs([]))
  await fetchDueFeeds(() => later)
  expect([(await stateNow()).feeds, await holds()]).toMatchObject([[{ asOf: later, failingSince: null }], 0])
})

it("a fetch that brings a clash shows it on the meeting at once, and only a change is logged", async () => {
  let text = theirs([])
  const { url } = await localServer((response) => response.end(text))
  accepted(await subscribe(office.admin, { neighbourId, url }, MONDAY))
  const [feed] = (await stateNow()).feeds
  const { event } = await eventFor(office.admin, (await office.hold({ day: "2027-03-11" })).eventId)
  const codes = async () => (await findingStream(event)).findings.map(({ code }) => code)
  expect(await codes()).not.toContain("person_twice")
  text = theirs([["徐兰毅", "11", "0230", "0400"]])
  for (const minutes of [10, 20]) await fetchFeed(feed, addMinutes(MONDAY, minutes))
  expect(await codes()).toContain("person_twice")
  expect(await db().auditEntry.count({ where: { action: "neighbour.fetch", subjectId: neighbourId } })).toBe(1)
})

it("a request follows its joint meeting, and the agreed time that comes back is no clash", async () => {
  const { admin } = office
  const { eventId, meetingId } = await office.hold({ day: "2027-03-16" })
  const unit = { neighbourId, joins: true, liaisonName: "", liaisonPhone: "" }
  const joint = { meetingId, liaisonName: "丁小满", liaisonPhone: "8201" }
  expect(refusalOf(await saveJoint(admin, { ...joint, units: [unit] }))).toBe("joint_needs_liaison")
  accepted(await saveJoint(admin, { ...joint, units: [{ ...unit, liaisonName: "林晓岚" }] }))
  expect((await liaisonsOf(meetingId)).map(({ name }) => name)).toEqual(["丁小满", "林晓岚"])

  const input = saveRequestInput.parse({ neighbourId, meetingId, leaderName: "徐兰毅", matter: "联席会议" })
  await Promise.all([1, 2].map(() => saveRequest(admin, input, MONDAY)))
  const requests = () => requestsFor(admin, { meetingId })
  const [asked, twin] = await requests()
  expect([asked.state, twin]).toEqual(["waiting", undefined])
  const clerk = await makeUser("别处的干事", "CLERK")
  expect(await requestsFor(clerk, { since: MONDAY })).toEqual([])
  expect(refusalOf(await withdrawRequest(clerk, { requestId: asked.id }, MONDAY))).toBe("no_such_time_request")

  const reply = (fields: object) =>
    answerRequest(
      asked.path.slice(3),
      answerInput.parse({ seen: requestStamp(asked), answeredBy: "林晓岚", ...fields }),
      MONDAY,
    )
  expect(refusalOf(await reply({ answer: "other" }))).toBe("time_request_needs_time")
  accepted(await reply({ answer: "other", day: "2027-03-16", from: "15:00", to: "16:00" }))
  expect((await waitingFor(admin, MONDAY)).map(({ code }) => code)).toContain("time_request_unsettled")
  await office.correct(meetingId, { from: "15:00", to: "16:00" })
  expect(await requests()).toMatchObject([{ state: "yes" }])
  expect(refusalOf(await reply({ answer: "no" }))).toBe("time_request_changed")
  expect(accepted(await handOutBusyFile(admin, neighbourId, MONDAY)).text).toContain("DTSTART:20270316T070000Z")
  accepted(await bring(theirs([["徐兰毅", "16", "0700", "0800"]])))
  expect(await clashesOf(eventId)).toEqual([])

  await office.correct(meetingId, { from: "16:00", to: "17:00" })
  expect(await requests()).toMatchObject([{ state: "askAgain" }])
  accepted(await withdrawRequest(admin, { requestId: asked.id }, MONDAY))
  expect([refusalOf(await reply({ answer: "yes" })), await holds()]).toEqual(["no_such_time_request", 1])
})
