import { expect, test } from "vitest"
import { meetingStates, stateOfMeeting } from "@/lib/core/meeting-state/queries"
import { absencesFor } from "@/lib/day/absence-rules/queries/page-data"
import { bookFor, registerWords } from "@/lib/day/attendance/queries/book"
import { bookRemark } from "@/lib/day/attendance/rules/papers"
import { reportIncidentInput } from "@/lib/day/incidents/schema"
import { reportIncident } from "@/lib/day/incidents/store/log"
import { liveNews, marksOf } from "@/lib/day/run-sheet/queries/live"
import { marksUnder } from "@/lib/day/run-sheet/rules/phase"
import { FINISHED, runState } from "@/lib/day/run-sheet/rules/run"
import { draftRunSheet } from "@/lib/day/run-sheet/store/edit"
import { saveElectionInput } from "@/lib/day/votes/schema/election"
import { voteInput } from "@/lib/day/votes/schema/vote"
import { saveElection } from "@/lib/day/votes/store/election"
import { recordVote } from "@/lib/day/votes/store/vote"
import { db } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { nounSentence } from "@/lib/platform/noun-words"
import { ownPart } from "@/lib/session/itineraries/queries/own"
import { ownDays } from "@/lib/session/itineraries/rules/own-days"
import { commandNews } from "@/lib/workflows/command-board/queries/board"
import { exportEvent } from "@/lib/workflows/event-file/store/export"
import { uploadEvent } from "@/lib/workflows/event-file/store/import"
import { finishUpgrade } from "@/lib/workflows/event-file/store/upgrade"
import { stillOpenAt } from "@/lib/workflows/proceedings/queries"
import { changeStateInput } from "@/lib/workflows/proceedings/schema"
import { changeMeetingState, pressSteps } from "@/lib/workflows/proceedings/store"
import { onTheDay, openingDay, requestLeave } from "@/tests/store/day/attendance/day"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { at } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

async function meetingDay() {
  const day = await openingDay()
  const { organiser, ask, eventId } = day
  accepted(await draftRunSheet(organiser, { ...ask, template: "opening", revision: null }))
  const currentStep = async () => runState((await marksOf(ask.meetingId)).marks).currentId
  return {
    ...day,
    currentStep,
    phase: async () => (await stateOfMeeting(ask.meetingId)).phase,
    change: (time: string, more: object, actor = organiser) =>
      changeMeetingState(actor, changeStateInput.parse({ ...ask, ...more }), onTheDay(time)),
    async next(now: Date) {
      const press = { kind: "next", stepId: await currentStep(), nonce: newId(), minutes: 0, at: +now } as const
      accepted(await pressSteps(organiser, ask, [press], now))
    },
    recorded: async () => (await absencesFor(organiser, eventId, onTheDay("23:00"), day.idOf("赵四")))?.records.length,
    /** The state that an upgrade finds in the register and the marks alone. */
    async derived() {
      const kept = await db().meetingState.findMany({ where: { eventId } })
      await db().meetingState.deleteMany({ where: { eventId } })
      await finishUpgrade(db(), eventId, { lacksStates: true })
      const { phase } = await stateOfMeeting(ask.meetingId)
      await db().meetingState.deleteMany({ where: { eventId } })
      await db().meetingState.createMany({ data: kept })
      return phase
    },
  }
}

test("closing names what is open, and then holds for doors, votes, run sheet, board and phones", async () => {
  const day = await meetingDay()
  const { organiser, ask, eventId, change, phase } = day
  const token = await day.device()
  expect(await day.derived()).toBe("notBegun")
  await day.send(token, [day.scan("李龚"), day.scan("王伟")])
  expect([await phase(), await day.derived()]).toEqual(["doorsOpen", "doorsOpen"])
  accepted(await change("08:30", { to: "inSession" }))
  expect(await day.derived()).toBe("inSession")
  await day.next(onTheDay("08:32"))
  expect(codeOf(await change("08:33", { to: "doorsOpen" }))).toBe("meeting_under_way")
  const posts = [{ id: "副主任", office: "vice", round: "first", seats: 1, candidates: ["张三", "赵四"] }]
  const election = saveElectionInput.parse({
    ...ask,
    electionId: null,
    title: "补选",
    colour: "pink",
    setup: { posts },
  })
  accepted(await saveElection(organiser, election, onTheDay("09:00")))
  const incident = reportIncidentInput.parse({ eventId, planId: null, place: "东门" })
  accepted(await reportIncident(organiser, incident, { now: onTheDay("09:00"), locale: "zh-CN" }))

  const { matters, zone } = accepted(await stillOpenAt(organiser, ask, onTheDay("09:40")))
  const said = (locale: "zh-CN" | "en") =>
    matters.map(({ noun, sentence }) => nounSentence(noun, sentence, { locale, zone }))
  const named = [
    "3 项任务未办结",
    "东门的设备未联网",
    "2 人未签到",
    "“补选”尚未进行",
    "（东门）尚未处置完毕",
    "“宣布开幕”正在进行",
  ]
  expect(said("zh-CN")).toEqual(named.map((text) => expect.stringContaining(text)))
  expect(said("en").join()).not.toContain("stillOpen")

  const refused = [
    await change("09:40", { to: "closed" }, day.clerk),
    await change("09:40", { to: "closed" }, day.outsider),
    await change("09:40", { to: "closed", time: "08:29" }),
    await change("09:40", { to: "closed", time: "09:41" }),
    await change("09:40", { to: "reopened", reason: "尚未散会" }),
  ]
  expect(refused.map(codeOf)).toEqual([
    "not_allowed",
    "no_such_event",
    "ends_before_start",
    "time_in_future",
    "changed_meanwhile",
  ])
  for (const time of ["09:40", "09:41"]) accepted(await change(time, { to: "closed" }))
  expect(await stateOfMeeting(ask.meetingId)).toMatchObject({ phase: "closed", since: +onTheDay("09:40") })
  expect(await day.derived()).toBe("closed")

  const now = onTheDay("09:50")
  await day.send(token, [day.scan("张三"), day.scan("赵四", { at: +onTheDay("09:45") })], {}, now)
  expect(await day.standings()).toMatchObject({ 张三: "present", 赵四: "absent" })
  const vote = voteInput.parse({
    ...ask,
    title: "议程",
    method: "hands",
    share: "moreThanHalf",
    yes: 3,
    no: 0,
    abstain: 0,
  })
  expect(codeOf(await recordVote(organiser, vote, now))).toBe("meeting_closed")
  async function screens(time: Date) {
    const news = await liveNews(organiser, ask)
    const part = await ownPart(day.delegate("王伟"))
    return {
      sheetEnded: news && runState(marksUnder(news.state, news.marks ?? [], +time)).currentId === FINISHED,
      board: (await commandNews(organiser, eventId, time))?.rooms.flatMap(({ current }) => current?.title ?? []),
      phone: ownDays(part?.entries ?? [], zone, time, await meetingStates({ eventId })).current?.entry.title,
      records: await day.recorded(),
    }
  }
  expect(await screens(now)).toEqual({ sheetEnded: true, board: [], phone: "代表团审议", records: 1 })
  accepted(await change("09:55", { to: "reopened", reason: "补充表决" }))
  const title = "第一次全体会议"
  expect(await screens(onTheDay("10:45"))).toEqual({ sheetEnded: false, board: [title], phone: title, records: 0 })
})

test("a rehearsal changes nothing, and the steps of the day begin the meeting and close its register", async () => {
  const day = await meetingDay()
  async function runThrough(date: string, time: string) {
    for (let minute = 0; (await day.currentStep()) !== FINISHED; minute++)
      await day.next(new Date(+at(date, time) + minute * 60_000))
  }
  await runThrough("2027-01-12", "15:00")
  expect([await day.phase(), await day.derived()]).toEqual(["notBegun", "notBegun"])
  accepted(await day.change("08:30", { to: "inSession" }))
  expect(runState((await marksOf(day.opening)).marks).begun).toHaveLength(1)
  accepted(await day.change("08:31", { to: "doorsOpen" }))
  await day.next(onTheDay("08:32"))
  expect(await day.phase()).toBe("inSession")
  await runThrough("2027-01-13", "09:00")
  // No door was kept, so nobody is absent until the paper book is entered.
  expect([await day.phase(), await day.derived(), await day.recorded()]).toEqual(["closed", "closed", 0])
  await day.enter(["李龚"])
  expect(await day.recorded()).toBe(1)

  accepted(await day.change("15:00", { meetingId: day.debate, to: "closed" }))
  expect((await stateOfMeeting(day.debate)).phase).toBe("closed")
})

test("somebody whose leave waits for approval is named as such at closing and in the register", async () => {
  const day = await openingDay()
  await requestLeave(day, "张三")
  await day.enter(["李龚", "王伟"])
  const { matters, zone } = accepted(await stillOpenAt(day.organiser, day.ask, onTheDay("09:40")))
  const own = matters.filter(({ noun }) => noun === "attendance")
  expect(own.map(({ noun, sentence }) => nounSentence(noun, sentence, { locale: "zh-CN", zone }))).toEqual([
    "1 人未签到也未请假，将记为缺席。",
    "张三的请假或委托尚未审批，未经批准的记为缺席。",
  ])
  const lines = (await bookFor(day.organiser, day.ask, onTheDay("09:40")))?.lines ?? []
  const remarks = lines.map((line) => [line.person.name, bookRemark(line, registerWords("zh-CN"))])
  expect(Object.fromEntries(remarks)).toMatchObject({ 张三: "请假待审批", 赵四: "" })
})

test("an event file from before states were kept gets those that its records show, and a later file keeps its own", async () => {
  const { organiser, eventId, send, device, scan } = await openingDay()
  await send(await device(), [scan("李龚")])
  const now = onTheDay("09:00")
  const exported = await exportEvent(organiser, eventId, { personalData: true, packed: false }, now)
  const file = JSON.parse(String(exported?.bytes))
  async function phasesWith(MeetingState: [] | undefined) {
    const bytes = Buffer.from(JSON.stringify({ ...file, tables: { ...file.tables, MeetingState } }))
    const made = accepted(await uploadEvent(organiser, bytes, { startsOn: "", title: "" }, now))
    return (await db().meetingState.findMany({ where: { eventId: made.eventId } })).map(({ phase }) => phase)
  }
  expect(await phasesWith(undefined)).toEqual(["doorsOpen"])
  expect(await phasesWith([])).toEqual([])
})
