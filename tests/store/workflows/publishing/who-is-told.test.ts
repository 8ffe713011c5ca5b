import { afterEach, describe, expect, it, vi } from "vitest"
import { noticeBoard } from "@/lib/core/notices/queries/notices"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { publishPageData } from "@/lib/workflows/publishing/queries/page-data"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { noticePageData } from "@/lib/workflows/small-meetings/queries/notice"
import { holdInput } from "@/lib/workflows/small-meetings/schema"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { freshDatabase } from "@/tests/support/database"
import { pickerOf, randomOf } from "@/tests/support/random"
import { rounds } from "@/tests/support/rounds"
import { adoptBeds, adoptBuses, DAY, outcomeOf, pages, prepared, writesOf } from "./arranged-session"
import { accepted, NOW, published } from "./flow"
import { addPerson, at, smallSession } from "./session"

freshDatabase({ forEachTest: true })
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

describe.each([
  ["with a mail server", "smtp://mail.invalid", 1],
  ["without a channel", "", 2],
])("%s", (_, server, seed) => {
  it("tells exactly those whose page differs, once each, and as many as were promised", async () => {
    vi.stubEnv("SMTP_URL", server)
    const session = await prepared()
    const writes = await writesOf(session, seed)
    expect((await outcomeOf(writes.meal)).names, "before the first version").toEqual([])
    await published(session)
    const pick = pickerOf(randomOf(seed + 10))
    const kinds = Object.keys(writes) as (keyof typeof writes)[]
    const reached = new Set<string>()
    // Later the opening, the lunch and the arrival are past.
    for (const now of [NOW, at(DAY, "13:00")]) {
      session.now.mockReturnValue(now)
      let before = await pages(session.eventId)
      for (const kind of [
        ...kinds,
        ...Array.from({ length: now === NOW ? rounds(10, 30) : 0 }, () => pick([...kinds, "undo"] as const)),
      ]) {
        let result: unknown
        const { names } = await outcomeOf(async () => {
          result = await writes[kind]()
          return result
        })
        const after = await pages(session.eventId)
        const touched = Object.keys({ ...before, ...after }).filter((name) => `${before[name]}` !== `${after[name]}`)
        expect(names, kind).toEqual(touched.sort())
        if (typeof result === "number") expect(names, `promised by ${kind}`).toHaveLength(result)
        if (names.length > 0) reached.add(kind)
        before = after
      }
    }
    expect(kinds.filter((kind) => !reached.has(kind)).length, [...reached].join()).toBeLessThan(3)
  })

  it("tells a version's speakers, newcomers and riders what they need, and as many as its page says", async () => {
    vi.stubEnv("SMTP_URL", server)
    const session = await prepared()
    const { organiser, eventId, opening, debate, people, busIds } = session
    await db().officeSettings.create({ data: { id: "office", settings: { name: "云溪县人大常委会办公室" } } })
    const publish = async () => {
      const { toTell } = await publishPageData(organiser, eventId)
      const outcome = await outcomeOf(() => published(session, clock.now()))
      expect(outcome.names).toHaveLength(toTell)
      return outcome
    }
    const agenda = async (meetingId: string, ...speakers: string[]) => {
      await db().agendaItem.deleteMany({ where: { meetingId } })
      const data = speakers.map((speaker, position) => ({ meetingId, position, speaker, title: `${speaker}的报告` }))
      await db().agendaItem.createMany({ data })
      return publish()
    }
    expect((await publish()).names).toHaveLength(5)
    const added = await agenda(opening, "张三")
    expect(added.names).toEqual(["张三"])
    expect(added.texts.张三).toContain("请您在1月13日 周三 08:30 第一次全体会议上发言：第1项“张三的报告”")
    expect((await agenda(opening, "县长 王伟", "张三")).names).toEqual(["张三", "王伟"])
    expect((await agenda(opening, "县长 王伟")).texts).toEqual({
      张三: expect.stringContaining("第一次全体会议上的发言已取消：第2项“张三的报告”"),
    })

    const newcomer = await addPerson(eventId, "孙立", null, true)
    await db().person.updateMany({ data: { sex: "MALE" } })
    await db().participation.updateMany({ data: { wheelchair: false } })
    await db().seatAssignment.create({ data: { planId: session.planId, seatId: "0/1/3", participationId: newcomer } })
    expect((await outcomeOf(() => adoptBeds(session))).names).not.toContain("孙立")
    expect((await outcomeOf(() => adoptBuses(session))).names).toHaveLength(4)
    const { names, texts } = await agenda(opening, "县长 王伟", "孙立")
    expect(names).toEqual(["孙立"])
    expect(texts.孙立.split("\n").filter(Boolean)).toEqual([
      "孙立：",
      "您已列入云溪县第十九届人民代表大会第二次会议的名单，有关安排如下，请回执能否出席。",
      "开幕：1月13日 周三 08:30，人民会堂大礼堂",
      "2027年1月13日 周三 08:30–10:30",
      "第一次全体会议",
      "人民会堂大礼堂，中山路1号",
      "您的座位：2排4座",
      "· 由您发言：1月13日 周三 08:30 第一次全体会议，第2项“孙立的报告”",
      expect.stringMatching(/^· 您的房间：云溪宾馆 30\d，1月12日 周二 入住，1月14日 周四 退房。$/),
      expect.stringMatching(/^· 乘车：1月13日 周三 07:50 \d号车，宾馆门前 → 人民会堂$/),
      expect.stringMatching(/^· 乘车：1月13日 周三 10:40 \d号车，人民会堂 → 宾馆门前$/),
      "· 午餐：1月13日 周三 12:00 食堂",
      `您的日程：{@${newcomer}}`,
      "请打开上述页面提交回执。",
      "云溪县第十九届人民代表大会第二次会议 · 1月13日 周三 – 1月14日 周四 · 人民会堂",
      "云溪县人大常委会办公室",
    ])

    // The leader of a bus does not attend, and leaves later all the same.
    await db().bus.update({ where: { id: busIds[0] }, data: { leaderId: people.周海燕 } })
    await db().meeting.update({ where: { id: debate }, data: { startsAt: at(DAY, "15:00") } })
    const moved = await publish()
    expect(moved.names).toEqual(["周海燕", "李龚", "王伟"])
    expect(moved.texts.李龚).toContain("乘车改为：1月13日 周三 14:20")
    expect(moved.staffTexts).toEqual([expect.stringContaining("代表团审议改为1月13日 周三 15:00")])

    // Without the bus, she hears of a move only as a member of staff.
    await db().bus.update({ where: { id: busIds[0] }, data: { leaderId: null } })
    await db().meeting.update({ where: { id: debate }, data: { startsAt: at(DAY, "15:10") } })
    expect.soft((await publishPageData(organiser, eventId)).toTell).toBe(3)
    expect(await outcomeOf(() => published(session, clock.now()))).toMatchObject({
      names: ["李龚", "王伟"],
      staffTexts: [expect.stringContaining("15:10")],
    })
    expect((await noticeBoard(organiser, eventId)).toStaff).toContainEqual(
      expect.objectContaining({ recipients: 1, unreached: 1 }),
    )

    // Neither what is past nor who has left the list is told, or counted.
    session.now.mockReturnValue(at(DAY, "13:00"))
    await db().participation.delete({ where: { id: newcomer } })
    expect((await agenda(opening, "张三")).names).toEqual([])
  })

  it("words a small meeting's notice, its moves and its end as sentences to post, for as many as its page says", async () => {
    vi.stubEnv("SMTP_URL", server)
    vi.spyOn(clock, "now").mockReturnValue(NOW)
    const { organiser } = await smallSession()
    const [hall, room] = await db().room.findMany({ orderBy: { id: "asc" } })
    const personIds = (await db().person.findMany()).map(({ id }) => id)
    const form = { title: "企业家座谈会", day: "2027-03-09", from: "09:00", to: "11:00", roomId: room.id, personIds }
    const { meetingId } = accepted(await holdMeeting(organiser, holdInput.parse(form), NOW))
    const hours = (day: string, from: string) => ({ startsAt: at(day, from), endsAt: at(day, "17:00") })
    const steps = [
      [{}, "定于3月9日（周二）9:00在人民会堂第四会议室召开企业家座谈会，请准时参加。"],
      [hours("2027-03-09", "15:00"), "原定3月9日（周二）9:00的企业家座谈会，改在当天15:00召开，地点不变。"],
      [{ roomId: hall.id }, "原定3月9日（周二）15:00的企业家座谈会，改在人民会堂大礼堂召开，时间不变。"],
      [
        { ...hours("2027-03-10", "15:00"), roomId: room.id },
        "原定3月9日（周二）15:00的企业家座谈会，改于3月10日（周三）15:00在人民会堂第四会议室召开。",
      ],
      [{ cancelledAt: NOW }, "原定3月10日（周三）15:00在人民会堂第四会议室召开的企业家座谈会，现已取消。"],
    ] as const
    for (const [data, sentence] of steps) {
      await db().meeting.update({ where: { id: meetingId }, data })
      const [text] = (await noticePageData(organiser, await smallMeetingFor(organiser, meetingId))).texts
      const { names, texts } = await outcomeOf(async () =>
        accepted(await sendMeetingNotice(organiser, { meetingId }, NOW)),
      )
      expect([text.body.split("\n")[0], texts.李龚.split("\n")[2]]).toEqual([sentence, sentence])
      expect([names.length, names]).toEqual([5, text.names.toSorted()])
    }
  })
})

it.each(["maker", "group"])("does not count a reseated person who will get nothing: %s", async (reason) => {
  vi.stubEnv("SMTP_URL", "")
  const session = await prepared()
  const { organiser, eventId, planId, people } = session
  const participationId = people.赵四
  await published(session)
  await db().seatAssignment.updateMany({ where: { planId, participationId }, data: { seatId: "0/1/3" } })
  expect((await publishPageData(organiser, eventId)).toTell).toBe(1)
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id: participationId } })
  if (reason === "maker") await db().user.update({ where: { id: organiser.id }, data: { personId } })
  else await db().heardFact.updateMany({ where: { participationId }, data: { toldAt: NOW, how: "group" } })
  expect((await publishPageData(organiser, eventId)).toTell).toBe(0)
})
