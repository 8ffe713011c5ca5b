import { expect, onTestFinished, test } from "vitest"
import { reportToken } from "@/lib/platform/channels/open"
import { closeDb, db } from "@/lib/platform/db"
import { rows, sample } from "@/tests/journeys/steps/database"
import { lookAt, lookInBoth, openTab, pressButton, seeText, sendDialog } from "@/tests/journeys/steps/look"
import { saveForReview, submitReview } from "@/tests/journeys/steps/read-back"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { phoneOf } from "@/tests/journeys/steps/staff"
import { startMailServer } from "@/tests/store/core/notices/mail/mail-server"
import { useBrowser } from "@/tests/support/browser"
import { publishUnchecked } from "@/tests/support/large-event"
import { product } from "@/tests/support/product"
import { tellEverybody } from "@/tests/support/untold"
import { makeUser } from "@/tests/support/users"
import { VENDOR_SECRET } from "@/tests/support/vendor-protocols"
import type { Vendors } from "@/tests/support/vendors"
import { startVendors } from "@/tests/support/vendors"

const EVE = "2027-01-11T10:05:00Z"
useBrowser({ clock: EVE })

/** Publishes a meeting of nine staff: three in 企业微信, three with an address, three with only a number. */
async function meetingOfNine(eventId: string, vendors: Vendors) {
  process.env.DATABASE_URL = product().databaseUrl
  const nine = await db().participation.findMany({
    where: { eventId, category: "STAFF" },
    include: { person: true },
    orderBy: { id: "asc" },
    take: 9,
  })
  for (const [at, { person }] of [...nine.entries()].slice(3)) {
    vendors.strangers.add(person.phone)
    if (at < 6) await db().person.update({ where: { id: person.id }, data: { email: `staff${at}@example.cn` } })
  }
  const { id } = await db().meeting.create({
    data: {
      eventId,
      title: "会务碰头会",
      kind: "OTHER",
      roomId: await sample.roomId("第四会议室"),
      startsAt: "2027-01-12T13:00:00Z",
      endsAt: "2027-01-12T13:20:00Z",
      scopes: { create: nine.map((one) => ({ role: "ATTEND", kind: "PERSON", participationId: one.id })) },
    },
  })
  await publishUnchecked(await makeUser("earlier", "ADMINISTRATOR"), eventId, new Date(EVE))
  // Only somebody who has heard of the meeting is told its former time.
  await tellEverybody(new Date(EVE))
  await db().outboxMessage.deleteMany().finally(closeDb)
  return { meetingId: id, nine }
}

test("a change on the eve reaches its nine by three channels and otherwise only the staff, though a provider fails", async () => {
  const [eventId, vendors, smtp] = await Promise.all([sample.eventId(), startVendors(), startMailServer()])
  onTestFinished(() => smtp.stop().finally(vendors.stop))
  const { meetingId, nine } = await meetingOfNine(eventId, vendors)
  const page = await signedIn("admin", "/admin/channels")
  for (const [name, fields] of Object.entries<Record<string, string | number>>({
    企业微信: { account: "office", secret: VENDOR_SECRET, agent: 1, url: vendors.url },
    邮件: { url: smtp.url, sign: "huiwu@example.cn" },
    短信: { url: `${vendors.url}/gateway`, secret: VENDOR_SECRET, sign: "云溪人大", price: 0.045 },
  })) {
    await pressButton(page, `设置 · ${name}`)
    await lookAt(page, `channel-form-${Object.keys(fields).join("-")}`)
    await sendDialog(page, fields)
  }
  vendors.faults.set("gateway", "down")
  await pressButton(page, "测试 · 短信")
  await sendDialog(page, { to: "13900000000" }, "HTTP 503")
  await page.reload()
  await pressButton(page, "设置 · 短信")
  await page.getByText("按消息类别使用不同模板").click()
  await page.getByText("代理与证书").click()
  await lookAt(page, "channel-form-whole")
  await sendDialog(page, { "templates.plan.template": "T2", authority: "no certificate" }, "根证书无法读取")
  await page.reload()
  await lookInBoth(page, "channels")
  expect(await page.content()).not.toContain(VENDOR_SECRET)
  const { phone, path } = await phoneOf(eventId, nine[0]?.id ?? "")

  await page.goto(`/events/${eventId}/change?what=time&meetingId=${meetingId}&day=2027-01-12&from=21:15`)
  await saveForReview(page)
  await submitReview(page)
  await pressButton(await signedIn("shenhe", `/events/${eventId}/publish`), /核对无误/)
  await seeText(page, /已发布第 \d+ 版/)
  await page.goto(`/events/${eventId}/notices/deliveries`)
  await seeText(page, /短信 · 自.*起无法使用/)
  await lookInBoth(page, "deliveries")
  await pressButton(page, "加急发送")
  await sendDialog(page)
  const deliveries = page.url()
  await page.goto("/admin/channels")
  await seeText(page, "HTTP 503")
  await lookInBoth(page, "channels-down")
  vendors.faults.clear()
  await pressButton(page, "设置 · 短信")
  await sendDialog(page, { perPersonDay: 10 })
  await page.goto(deliveries)
  await page.getByText("已处理 9 / 9").waitFor({ timeout: 90_000 })
  const otherStaff = await rows(
    `select id from "Participation" where "eventId" = $1 and category = 'STAFF' order by id offset 9`,
    [eventId],
  )
  const isToStaff = ({ text }) => text.includes("请工作人员留意")
  // Only the attendees' messages were sent urgently. The others wait, so that they can be withdrawn.
  await expect.poll(() => vendors.received.filter(isToStaff).length).toBe(otherStaff.length)
  const received = [...vendors.received, ...smtp.received.map(({ text }) => ({ text, vendor: "mail" }))]
  const told = received.filter((message) => !isToStaff(message))
  expect(told.map(({ text, vendor }) => `${text.replace("【云溪人大】", "").split("：")[0]} ${vendor}`).sort()).toEqual(
    nine.map(({ person }, at) => `${person.name} ${["wecom", "mail", "gateway"][Math.floor(at / 3)]}`).sort(),
  )
  for (const { text } of told) expect(text).toMatch(/会务碰头会.*21:00.*21:15.*\/s\/[\w-]{43}/s)
  expect(await (await phone.request.get(path)).text()).toContain("21:15")

  const post = (address: string, body: string) => fetch(address, { method: "POST", body })
  const id = vendors.received.find(({ vendor }) => vendor === "gateway")?.id
  await post(`${product().baseUrl}/api/channels/${reportToken("sms")}`, JSON.stringify([{ id, state: "delivered" }]))
  expect(await rows(`select channel from "OutboxMessage" where "deliveredAt" is not null`)).toEqual([
    { channel: "sms" },
  ])
  const mailed = nine.find(({ person }) => smtp.received[0]?.text.startsWith(person.name))
  await post(
    `${product().baseUrl}${(await phoneOf(eventId, mailed?.id ?? "")).path}/channels`,
    "List-Unsubscribe=One-Click",
  )
  await openTab(phone, "我的")
  await phone.getByRole("link", { name: "接收方式" }).click()
  await phone.getByLabel("第 1 选择").selectOption("sms")
  await lookAt(phone, "own-channels")
  await pressButton(phone, "保存")
  await seeText(phone, "已登记")
  expect(await rows(`select channels from "ChannelChoice" order by 1`)).toEqual([
    { channels: ["sms"] },
    { channels: ["wecom", "sms"] },
  ])

  await page.goto(`/events/${eventId}/notices/settings`)
  await page.getByLabel("请假先由团长审核").check()
  await pressButton(page, "保存")
  await seeText(page, "已保存")
  await lookInBoth(page, "notice-settings")
  expect(await page.getByLabel("请假先由团长审核").isChecked()).toBe(true)
})
