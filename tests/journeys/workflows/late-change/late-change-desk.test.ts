import type { Locator, Page } from "playwright-core"
import { beforeAll, expect, test } from "vitest"
import { rows, sample } from "@/tests/journeys/steps/database"
import { storedSeats } from "@/tests/journeys/steps/late-change"
import { lookAt, lookInBoth, openTab } from "@/tests/journeys/steps/look"
import { pick } from "@/tests/journeys/steps/pick"
import {
  checkOnPhone,
  ownPage,
  paperText,
  phoneOf,
  saveForReview,
  sendAndCheck,
  signInSheet,
  submitReview,
} from "@/tests/journeys/steps/read-back"
import { fitsWidth, signedIn } from "@/tests/journeys/steps/sign-in"
import { axe } from "@/tests/support/axe"
import { openPage, PHONE, useBrowser } from "@/tests/support/browser"
import { countClicks } from "@/tests/support/clicks"

useBrowser()

/** What a change on the eve may cost the organiser: six in the form, and one in the review. */
const MOST_CLICKS = 7

/** As a user types: a field that does not have the focus costs a click first. */
async function type(field: Locator, text: string): Promise<void> {
  if (!(await field.evaluate((own) => own === document.activeElement))) await field.click()
  await field.fill(text)
}

let eventId = ""
beforeAll(async () => {
  eventId = await sample.eventId()
})

/** A choice from a list costs the click that opens it. */
async function choose(field: Locator, option: Parameters<Locator["selectOption"]>[0]): Promise<void> {
  await field.dispatchEvent("pointerdown")
  await field.selectOption(option)
}

/** Goes from the event's first page to the form of a kind of change. `expectFewClicks` is for when it has been confirmed. */
async function deskFor(kind: string): Promise<{ page: Page; expectFewClicks: () => Promise<void> }> {
  const page = await signedIn("zuzhi", `/events/${eventId}`)
  const clicks = await countClicks(page)
  await page.getByRole("link", { name: "临时变动" }).first().click()
  if (kind !== "请假") await page.getByRole("button", { name: kind }).click()
  await page.getByRole("button", { name: kind, pressed: true }).waitFor()
  const expectFewClicks = async (): Promise<void> => {
    expect(await clicks()).toBeGreaterThan(2)
    expect(await clicks()).toBeLessThanOrEqual(MOST_CLICKS)
  }
  return { page, expectFewClicks }
}

async function nameWho(page: Page, name: string): Promise<void> {
  const field = page.getByRole("combobox", { name: "人员" })
  await type(field, name)
  await pick(field, name)
  await page.waitForURL(/who=/)
}

/** Saves the form. The review offers the seats as a decision. */
async function seeSeats(page: Page): Promise<void> {
  await saveForReview(page)
  await page
    .getByText(/^(移动|重新制作桌牌) \d+ 张/)
    .first()
    .waitFor()
}

type Person = { id: string; name: string }

/** The person of this place in the order of the rostrum. */
async function onRostrum(place: number): Promise<Person> {
  const [found] = await rows<Person>(
    `select p.id, q.name from "Participation" p join "Person" q on q.id = p."personId"
     where p."eventId" = $1 and p.rank is not null order by p.rank limit 1 offset $2`,
    [eventId, place - 1],
  )
  if (!found) throw new Error(`nobody at place ${place}`)
  return found
}

/** Every meeting with seats, by title. */
const plans = () =>
  rows<{ id: string; title: string }>(
    `select m.id, m.title from "SeatingPlan" s join "Meeting" m on m.id = s."meetingId" where s."eventId" = $1 order by m."startsAt"`,
    [eventId],
  )

/** Everybody's part of the newest published version as it was told: who got a notice. */
const told = (number: number) =>
  rows<{ id: string }>(
    `select r."participationId" as id from "NoticeRecipient" r join "Notice" n on n.id = r."noticeId"
     join "PlanVersion" v on v.id = n."versionId" where v."eventId" = $1 and v.number = $2`,
    [eventId, number],
  )

test("one of the rostrum is away for the whole session: seven clicks, and every place agrees", async () => {
  const gone = await onRostrum(5)
  const seated = await plans()
  const before = new Map(await Promise.all(seated.map(async ({ id }) => [id, await storedSeats(id)] as const)))
  const [newest] = await rows<{ number: number }>(
    `select max(number)::int as number from "PlanVersion" where "eventId" = $1`,
    [eventId],
  )
  const number = (newest?.number ?? 0) + 1

  await rows(
    `insert into "PrintRecord" (id, "eventId", kind, "meetingId", "versionNumber", "userId", "userName")
     select gen_random_uuid(), "eventId", 'name-cards', "meetingId", $2, '', '' from "SeatingPlan" where "eventId" = $1`,
    [eventId, number - 1],
  )

  const { page, expectFewClicks } = await deskFor("请假")
  await nameWho(page, gone.name)
  await type(page.getByLabel("原因"), "因病住院")
  await pick(page.getByRole("combobox", { name: "批准人" }), "李秋实", "李秋实")
  await lookAt(page, "change-leave")
  await seeSeats(page)
  await lookInBoth(page, "review-leave", "main li input[type=checkbox]")
  await submitReview(page)
  await lookAt(page, "change-record")

  const checker = await signedIn("shenhe", `/events/${eventId}/publish`, { viewport: PHONE })
  await checker.getByRole("heading", { name: `${gone.name}：请假` }).waitFor()
  const promised = Number((await checker.getByText(/\d+ 人的安排有变，其余/).textContent())?.match(/\d+/)?.[0])
  await axe(checker)
  await fitsWidth(checker)
  await checker.mouse.wheel(0, 20_000)
  await checker
    .getByRole("button", { name: `核对无误，发布第 ${number} 版` })
    .first()
    .click()
  await page.getByText(`已发布第 ${number} 版`).waitFor()
  await expectFewClicks()

  // Seats: nobody sits on the place of the absent one twice, and nobody else lost theirs.
  for (const { id, title } of seated) {
    const was = before.get(id) ?? new Map()
    const is = await storedSeats(id)
    expect(is.has(gone.id), title).toBe(false)
    expect(is.size, title).toBe(was.size - (was.has(gone.id) ? 1 : 0))
    expect(new Set(is.values()).size, title).toBe(is.size)
  }
  // Lists: on every sign-in sheet with the person stands why they are away.
  const touched = seated.filter(({ id }) => before.get(id)?.has(gone.id))
  expect(touched.length).toBeGreaterThan(1)
  for (const { id, title } of touched) {
    const line = (await signInSheet(page, id)).find((cells) =>
      cells.some((text) => text.replace(/\s/g, "") === gone.name),
    )
    expect(line, title).toContain("请假")
    expect(await paperText(page, "sign-in", id), title).toMatch(new RegExp(`${gone.name}\\D*请假`))
  }
  const { name: stays } = await onRostrum(1)
  for (const kind of ["index", "name-cards"]) {
    const text = await paperText(page, kind, touched[0]?.id ?? "")
    expect([text.includes(gone.name), text.includes(stays)], kind).toEqual([false, true])
  }
  // The person's own phone and calendar.
  const path = await ownPage(gone.id)
  const own = await openPage({ viewport: PHONE })
  await own.goto(path)
  // A page counts as read once it is touched.
  await own.getByText("请假已批准").first().click()
  expect(await own.getByText(/您能出席吗/).count()).toBe(0)
  const calendar = await (await own.request.get(`${path}/calendar.ics`)).text()
  expect(calendar.match(/STATUS:CONFIRMED/g)).toBeNull()
  expect(calendar).toContain("STATUS:CANCELLED")
  // Notices: exactly those whose seat changed, and with those who have the cards as many as were promised, although one of the meetings has moved in the draft.
  const moved = new Set<string>()
  for (const { id } of seated) {
    const is = await storedSeats(id)
    for (const [person, seat] of before.get(id) ?? []) if (is.get(person) !== seat) moved.add(person)
  }
  const people = await told(number)
  const workers = await rows<{ id: string }>(
    `select "ownerId" as id from "Task" where title like '调整桌牌%' and "ownerId" is not null`,
  )
  expect(people.map(({ id }) => id).sort()).toEqual([...moved].sort())
  expect(new Set([...people, ...workers].map(({ id }) => id)).size).toBe(promised)
  // Two neighbours look at their phones as well, and the office sees that they know.
  moved.delete(gone.id)
  for (const id of [...moved].slice(0, 2)) {
    const phone = await phoneOf(id)
    await phone.getByRole("button", { name: "已知悉" }).waitFor()
    await phone.keyboard.press("Tab")
  }
  await page.getByText(`${people.length - 3} 人尚未知悉`).waitFor()
  await page.getByRole("link", { name: "前往办理" }).first().click()
  await page.waitForURL(/tasks$/)
  await page.getByText(`调整桌牌：${gone.name}变动`).locator("visible=true").first().waitFor()
})

test("it is taken back with one press, and everybody sits as before", async () => {
  const gone = await onRostrum(7)
  const [first] = await plans()
  const before = await storedSeats(first?.id ?? "")
  const page = await signedIn("zuzhi", `/events/${eventId}/change?what=leave&who=${gone.id}`, { viewport: PHONE })
  await page.getByLabel("原因").fill("出差")
  await pick(page.getByRole("combobox", { name: "批准人" }), "李秋实", "李秋实")
  await lookAt(page, "change-leave-phone")
  await saveForReview(page)
  await lookAt(page, "review-leave-phone")
  await submitReview(page)
  expect((await storedSeats(first?.id ?? "")).has(gone.id)).toBe(false)
  await page.getByRole("button", { name: "撤销本次变动" }).click()
  await page.getByRole("dialog").getByRole("button", { name: "确认撤销" }).click()
  await page.getByText(/^已于.+撤销$/).waitFor()
  expect([...(await storedSeats(first?.id ?? ""))].sort()).toEqual([...before].sort())
})

test("somebody new at ten at night gets a seat in every meeting that is for them", async () => {
  const { page, expectFewClicks } = await deskFor("新增人员")
  await type(page.getByLabel("姓名", { exact: true }), "欧阳晓燕")
  await choose(page.getByLabel("代表团、工作组"), { index: 1 })
  await lookAt(page, "change-joins")
  await saveForReview(page)
  await page
    .getByText(/^移动 0 张，新制 1 张/)
    .first()
    .waitFor()
  await axe(page)
  await sendAndCheck(page, "欧阳晓燕：新增人员")
  await expectFewClicks()
  const [row] = await rows<{ id: string }>(
    `select p.id from "Participation" p join "Person" q on q.id = p."personId" where q.name = '欧阳晓燕'`,
  )
  const [first] = await plans()
  expect((await storedSeats(first?.id ?? "")).has(row?.id ?? "")).toBe(true)
  for (const kind of ["sign-in", "name-cards"])
    expect(await paperText(page, kind, first?.id ?? ""), kind).toContain("欧阳晓燕")
  const added = await phoneOf(row?.id ?? "")
  await openTab(added, "日程")
  await added
    .getByText(first?.title ?? "")
    .locator("visible=true")
    .first()
    .waitFor()
})

test("an observer is represented: the substitute has the seat, a line on the list and a page of their own", async () => {
  const [observer] = await rows<Person & { meeting: string; title: string }>(
    `select p.id, q.name, m.id as meeting, m.title from "Participation" p join "Person" q on q.id = p."personId"
     join "SeatAssignment" a on a."participationId" = p.id join "SeatingPlan" s on s.id = a."planId"
     join "Meeting" m on m.id = s."meetingId"
     where p."eventId" = $1 and p.category = 'OBSERVER' and (select count(*) from "Person" where name like q.name || '%') = 1
     order by m."startsAt", q.name limit 1`,
    [eventId],
  )
  if (!observer) throw new Error("no observer has a seat")
  const before = await storedSeats(observer.meeting)
  const { page, expectFewClicks } = await deskFor("委托出席")
  await nameWho(page, observer.name)
  await page.getByLabel("受委托人姓名").click()
  for (const text of ["司马长青", "副局长", "", "sima@example.cn", "出差"]) {
    await page.keyboard.insertText(text)
    await page.keyboard.press("Tab")
  }
  await pick(page.getByRole("combobox", { name: "批准人" }), "李秋实", "李秋实")
  await lookAt(page, "change-substitute")
  await sendAndCheck(page, `${observer.name}：委托出席`)
  await expectFewClicks()
  expect((await signInSheet(page, observer.meeting)).flat()).toContain("由司马长青代")
  const [substitute] = await rows<{ id: string }>(
    `select p.id from "Participation" p join "Person" q on q.id = p."personId" where q.name = '司马长青'`,
  )
  const after = await storedSeats(observer.meeting)
  expect(after.get(substitute?.id ?? "")).toBe(before.get(observer.id))
  expect(after.has(observer.id)).toBe(false)
  const own = await openPage({ viewport: PHONE })
  await own.goto(await ownPage(substitute?.id ?? ""))
  await own.getByText("司马长青").first().waitFor()
})

test("the hall is lost for a morning: its meeting moves with its seats, and everything goes back with one press", async () => {
  const [opening] = await rows<{ id: string; room: string; from: Date }>(
    `select m.id, m."roomId" as room, m."startsAt" as from from "Meeting" m
     where m."eventId" = $1 and m.title like '第二次全体会议%'`,
    [eventId],
  )
  if (!opening) throw new Error("no second plenary")
  const before = await storedSeats(opening.id)
  const { page, expectFewClicks } = await deskFor("会场停用")
  await choose(page.getByLabel("停用的会场"), opening.room)
  await choose(page.getByLabel("范围"), "morning:2027-01-14")
  await page.getByRole("button", { name: "查看涉及的会议" }).click()
  await page.getByRole("heading", { name: /^时间与会场/ }).waitFor()
  await axe(page)
  await sendAndCheck(page, /：会场停用$/)
  await expectFewClicks()
  await axe(page)
  const placed = () =>
    rows<{ room: string; from: Date }>(`select "roomId" as room, "startsAt" as from from "Meeting" where id = $1`, [
      opening.id,
    ])
  const [moved] = await placed()
  expect({ ...moved }).not.toEqual({ room: opening.room, from: opening.from })
  await page.getByRole("button", { name: "撤销本次变动" }).click()
  await page.getByRole("dialog").getByRole("button", { name: "确认撤销" }).click()
  await page.waitForURL(/publish\?only=/)
  await submitReview(page)
  await page.getByText(/^已于.+撤销$/).waitFor()
  await checkOnPhone(/^撤销“.+：会场停用”$/)
  expect(await placed()).toEqual([{ room: opening.room, from: opening.from }])
  expect([...(await storedSeats(opening.id))].sort()).toEqual([...before].sort())
})

test("a new rank moves the cards between the old place and the new one, in every meeting", async () => {
  const sixth = await onRostrum(6)
  const third = await onRostrum(3)
  const { page, expectFewClicks } = await deskFor("调整排名")
  await nameWho(page, sixth.name)
  await type(page.getByLabel("新的排名"), "3")
  await seeSeats(page)
  await sendAndCheck(page, `${sixth.name}：调整排名`)
  await expectFewClicks()
  expect([await onRostrum(3), await onRostrum(4)].map(({ name }) => name)).toEqual([sixth.name, third.name])
  const papers = await page.request.get(
    (await page.getByRole("link", { name: "打印全部材料" }).getAttribute("href")) ?? "",
  )
  expect(papers.status()).toBe(200)
  await page.getByRole("heading", { name: "调整桌牌" }).waitFor()
  await page.getByText("全部变动内容").click()
  // Only cards that were printed can be changed.
  await page.getByRole("link", { name: "换牌单" }).first().waitFor()
  await rows(`delete from "PrintRecord" where "eventId" = $1`, [eventId])
  await page.reload()
  await page.getByText("全部变动内容").click()
  await page.getByRole("link", { name: "签到表" }).first().waitFor()
  expect(await page.getByRole("link", { name: "换牌单" }).count()).toBe(0)
  expect(papers.headers()["content-type"]).toBe("application/pdf")
})

/** Saves a change and submits its review. */
async function confirm(page: Page): Promise<void> {
  await saveForReview(page)
  await submitReview(page)
}

test("a new post and a broken seat take no more clicks", async () => {
  const details = await deskFor("姓名、职务变更")
  await nameWho(details.page, (await onRostrum(2)).name)
  await type(details.page.getByLabel("新的单位及职务"), "县政协主席")
  await confirm(details.page)
  await details.expectFewClicks()

  const { page, expectFewClicks } = await deskFor("座位停用")
  await choose(page.getByLabel("会场", { exact: true }), { label: "人民会堂·大礼堂" })
  await type(page.getByLabel("座位", { exact: true }), "7排5座")
  await confirm(page)
  await expectFewClicks()
})

test("a plenary of the second day is put off, and the presidium right after it moves along", async () => {
  const presidium = `"eventId" = $1 and title = '主席团第三次会议'`
  await rows(
    `update "Meeting" set "startsAt" = '2027-01-14 11:15+08', "endsAt" = '2027-01-14 11:45+08' where ${presidium}`,
    [eventId],
  )
  // A late change starts from the published times.
  await rows(
    `update "PlanVersion" set snapshot = jsonb_set(snapshot, '{meetings}', (
       select jsonb_agg(case when meeting->>'title' = '主席团第三次会议' then meeting || $2::jsonb else meeting end order by at)
       from jsonb_array_elements(snapshot->'meetings') with ordinality as listed (meeting, at)))
     where "eventId" = $1`,
    [eventId, JSON.stringify({ startsAt: "2027-01-14T03:15:00.000Z", endsAt: "2027-01-14T03:45:00.000Z" })],
  )
  const plenary = (await plans()).find(({ title }) => title === "第二次全体会议")
  const { page, expectFewClicks } = await deskFor("会议改期")
  await choose(page.getByLabel("会议", { exact: true }), plenary?.id ?? "")
  expect(await page.getByLabel("新的日期").inputValue()).toBe("2027-01-14")
  await type(page.getByLabel("新的开始时间"), "09:00")
  await page.getByRole("button", { name: "查看涉及的会议" }).click()
  expect(await page.getByRole("checkbox", { name: "主席团第三次会议一并调整" }).isChecked()).toBe(true)
  await lookInBoth(page, "change-time", "main ins")
  await confirm(page)
  await expectFewClicks()
  expect(await rows(`select "startsAt" from "Meeting" where ${presidium}`, [eventId])).toEqual([
    { startsAt: new Date("2027-01-14T11:45+08:00") },
  ])
})

test("somebody who is away comes after all, and the review opens for that alone", async () => {
  const away = () =>
    rows<Person>(
      `select p.id, q.name from "Presence" a join "Participation" p on p.id = a."participationId" join "Person" q on q.id = p."personId"
       where p."eventId" = $1 and a.decision = 'APPROVED' and a."endedAt" is null order by a.id desc`,
      [eventId],
    )
  const [back, ...others] = await away()
  const { page } = await deskFor("销假")
  await axe(page)
  await lookInBoth(page, "change-return", "main li")
  await page.getByRole("button", { name: `销假 · ${back.name}` }).click()
  await page.getByRole("dialog").getByRole("button", { name: "销假" }).press("Enter")
  await page.waitForURL(new RegExp(`/publish\\?only=${back.id}`))
  const ticked = page.getByRole("listitem").filter({ has: page.getByRole("checkbox", { checked: true }) })
  await ticked.getByText(`${back.name}恢复到会`).waitFor()
  expect(await ticked.getByText("议案审查委员会").count()).toBe(0)
  await lookAt(page, "review-return")
  expect(await away()).toEqual(others)
})

test("a scope that is chosen before the page has answered keeps the person", async () => {
  const { page } = await deskFor("请假")
  const { id, name } = await onRostrum(2)
  let answer = (): void => {}
  const held = new Promise<void>((resolve) => {
    answer = resolve
  })
  await page.route(/who=/, (route) => held.then(() => route.continue()).catch(() => {}))
  const field = page.getByRole("combobox", { name: "人员" })
  await type(field, name)
  await pick(field, name)
  await page.getByLabel("范围").selectOption({ index: 1 })
  answer()
  await page.waitForURL(/scope=day/)
  expect(new URL(page.url()).searchParams.get("who")).toBe(id)
})

test("the session is made a day longer, and its closing meeting moves to the new last day", async () => {
  // The sample's draft has too small a room for this part of the closing meeting, which would move along.
  await rows(`update "Meeting" set "roomId" = $2 where id = $1`, [
    await sample.meetingId(eventId, "11.1"),
    await sample.roomId("主席团会议室"),
  ])
  const { page, expectFewClicks } = await deskFor("调整会期")
  expect(await page.getByLabel("新的结束日期").inputValue()).toBe("2027-01-16")
  await page.getByRole("button", { name: "查看涉及的会议" }).click()
  await page.getByText("会期延长一天").first().waitFor()
  await lookInBoth(page, "change-days", "main ins")
  await confirm(page)
  await expectFewClicks()
  expect(
    await rows(
      `select e."endsOn", to_char(m."startsAt" at time zone e.zone, 'YYYY-MM-DD') as closing
       from "Event" e join "Meeting" m on m."eventId" = e.id where e.id = $1 and m.title = '第三次全体会议（选举、闭幕）'`,
      [eventId],
    ),
  ).toEqual([{ endsOn: "2027-01-16", closing: "2027-01-16" }])
})
