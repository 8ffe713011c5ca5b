// @module-tag long
import { afterEach, beforeEach, describe, expect, it } from "vitest"
import { channelsFor, SEALED_AS } from "@/lib/core/channels/queries"
import { saveChannelInput, testChannelInput } from "@/lib/core/channels/schema"
import { saveChannel, testChannel } from "@/lib/core/channels/store"
import type { SendingChannel } from "@/lib/kernel/channels"
import { db } from "@/lib/platform/db"
import { seal } from "@/lib/platform/sealed"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { expectConsole } from "@/tests/support/quiet"
import { LOOKUPS, type VendorName } from "@/tests/support/vendor-protocols"
import { startVendors, type Vendors } from "@/tests/support/vendors"
import { downFor, emptyChannels, firstPeople, phoneOf, queue, tally } from "./queue"
import { minute, pumpAt, switchOn } from "./sending"

freshDatabase()
let vendors: Vendors
beforeEach(async () => {
  await emptyChannels()
  vendors = await startVendors()
  expectConsole(/mail_server/)
})
afterEach(() => vendors.stop())

const DAY = 1440
const kindOf = (vendor: VendorName): SendingChannel =>
  vendor === "aliyun" || vendor === "tencent" || vendor === "gateway" ? "sms" : vendor
const use = (vendor: VendorName, more: object = {}) => switchOn({ ...vendors.settingsOf(vendor), ...more })
async function pumpEach(...minutes: number[]): Promise<void> {
  for (const later of minutes) await pumpAt(minute(later))
}

describe("an answer that concerns the channel", () => {
  it.each<[VendorName, string | number, string]>([
    ["dingtalk", 90020, "quota"],
    ["wecom", 301002, "credentials"],
    ["wecom", 50003, "permission"],
    ["wecom", 60031, "permission"],
    ["feishu", 99991403, "quota"],
    ["feishu", 230027, "permission"],
    ["tencent", "InvalidParameterValue.SdkAppIdNotExist", "credentials"],
    ["tencent", "UnauthorizedOperation.ServiceSuspendDueToArrears", "quota"],
    ["tencent", "LimitExceeded.AppMainlandChinaDailyLimit", "quota"],
    ["tencent", "FailedOperation.TemplateUnapprovedOrNotExist", "template"],
    ["aliyun", "isv.SECURITY_FROZEN_ACCOUNT", "permission"],
    ["aliyun", "isv.TEMPLATE_MISSING_PARAMETERS", "template"],
    ["robot", 400102, "permission"],
  ])(
    "%s %s takes it down, passes urgent messages on at once, and costs the others nothing",
    { tags: "ci" },
    async (vendor, code, cause) => {
      const kind = kindOf(vendor)
      await use(vendor)
      vendors.faults.set(vendor, { code })
      await queue(kind, firstPeople(6), { urgentBy: "张三", fallback: ["folder"] })
      await queue(kind, [6, 7])
      await pumpEach(0)
      const calls = vendors.calls.length
      await pumpEach(1, 9)
      expect(vendors.calls.length, "left alone").toBe(calls)
      expect(await downFor(kind)).toContain(`${cause}: ${code}`)
      expect([await tally(kind), await tally("folder")]).toEqual([{ failed: 6, waiting: 2 }, { waiting: 6 }])
      vendors.faults.clear()
      await pumpEach(31)
      expect([vendors.received.length, await downFor(kind)]).toEqual([2, null])
    },
  )

  it("waits out a busy second, and does not send urgent messages another way for it", async () => {
    await use("dingtalk")
    vendors.faults.set("dingtalk", "quota")
    await queue("dingtalk", [0, 1], { urgentBy: "张三", fallback: ["folder"] })
    await pumpEach(0)
    vendors.faults.clear()
    await pumpEach(0.05)
    expect(await tally("dingtalk")).toEqual({ sent: 2 })
  })

  it("ends its pause when a test succeeds", async () => {
    const admin = await use("wecom")
    vendors.faults.set("wecom", { code: 60020 })
    await queue("wecom", [0])
    await pumpEach(0)
    vendors.faults.clear()
    accepted(await testChannel(admin, testChannelInput.parse({ kind: "wecom", to: phoneOf(1) })))
    await pumpEach(0.1)
    expect([await tally("wecom"), await downFor("wecom")]).toEqual([{ sent: 1 }, null])
  })
})

it.each<[VendorName, string | number, object]>([
  ["aliyun", "isv.SMS_CONTENT_ILLEGAL", { failed: 4 }],
  ["tencent", "InvalidParameter.DirtyWordFound", { failed: 4 }],
  ["tencent", "LimitExceeded.DeliveryFrequencyLimit", { waiting: 4 }],
  ["wecom", 45002, { failed: 4 }],
  ["feishu", 230028, { failed: 4 }],
])("%s %s concerns one message or person, and leaves the channel up", async (vendor, code, states) => {
  const kind = kindOf(vendor)
  await use(vendor)
  vendors.faults.set(vendor, { code })
  await queue(kind, firstPeople(4))
  await pumpEach(0)
  const calls = vendors.calls.length
  await pumpEach(2, 20)
  expect([await tally(kind), await downFor(kind), vendors.calls.length]).toEqual([states, null, calls])
})

describe("an unknown answer", () => {
  it.each<[VendorName, string | number]>([
    ["wecom", 777001],
    ["aliyun", "isv.PARAM_OF_TOMORROW"],
    ["robot", 777001],
  ])("of %s that repeats takes the channel down, says so, and loses nothing", async (vendor, code) => {
    const kind = kindOf(vendor)
    await use(vendor)
    vendors.faults.set(vendor, { code })
    await queue(kind, firstPeople(12))
    await pumpEach(0)
    expect(await downFor(kind)).toContain(`unknown_answer: ${code}`)
    expect(await db().outboxMessage.count({ where: { attempts: 0 } })).toBeGreaterThanOrEqual(6)
    vendors.faults.clear()
    await pumpEach(2)
    expect([await tally(kind), await downFor(kind)]).toEqual([{ sent: 12 }, null])
  })

  it("between successes concerns its message", async () => {
    await use("aliyun")
    for (const later of [0, 0.1, 0.2]) {
      vendors.faults.set("aliyun", { code: "isv.OF_TOMORROW" })
      await queue("sms", [0], { at: later })
      await pumpEach(later)
      expect(await downFor("sms")).toBeNull()
      vendors.faults.clear()
      await queue("sms", [1], { at: later })
      await pumpEach(later)
    }
    expect(await tally("sms")).toEqual({ sent: 3, waiting: 3 })
  })
})

describe("钉钉", () => {
  it("is not held to a robot's twenty a minute, and finds those with an account of the organisation's own", async () => {
    await use("dingtalk")
    vendors.exclusive.add(phoneOf(3))
    await queue("dingtalk", firstPeople(25))
    await pumpEach(0)
    expect(await tally("dingtalk")).toEqual({ sent: 25 })
  })

  it.each([
    [false, 3],
    [true, 0],
  ])(
    "spares the month's calls: with noReports %s it is asked %i times what became of a message",
    async (noReports, asked) => {
      await use("dingtalk", { noReports })
      vendors.hasResults = false
      await queue("dingtalk", [0])
      await pumpEach(0, 2, 64, 126, 188, 800, 862, 1400)
      expect(vendors.callsTo("getsendresult")).toBe(asked)
    },
  )

  it.each(["https://openplatform.dg-work.cn", "https://openplatform-pro.ding.zj.gov.cn/"])(
    "is not set up with %s, which has another interface",
    async (url) => {
      const input = saveChannelInput.parse({ ...vendors.settingsOf("dingtalk"), url })
      expect(await saveChannel(await switchOn(), input)).toMatchObject({ refusal: { field: "otherDingtalk" } })
    },
  )
})

describe("a robot", () => {
  it.each([
    ["会务", ""],
    ["人大通知", "人大通知"],
  ])("that demands the keyword %s takes the real posts as it takes the test", async (demanded, keyword) => {
    vendors.keyword = demanded
    accepted(await testChannel(await use("robot", { keyword }), testChannelInput.parse({ kind: "robot" })))
    await queue("robot", [0])
    await pumpEach(0)
    expect(await tally("robot")).toEqual({ sent: 1 })
  })

  it.each([{ code: -1 }, "lost" as const])("of 钉钉 gets a post once after %j", async (fault) => {
    await use("robot")
    vendors.faults.set("robot", fault)
    await queue("robot", [0])
    await pumpEach(0)
    vendors.faults.clear()
    await pumpEach(1)
    expect([await tally("robot"), vendors.received.length]).toEqual([{ sent: 1 }, 1])
  })

  it("gets twenty a minute, whatever is set", async () => {
    await use("robot", { perMinute: 100 })
    await queue("robot", firstPeople(22))
    await pumpEach(0)
    expect(await tally("robot")).toEqual({ sent: 20, waiting: 2 })
  })
})

describe("企业微信", () => {
  /** Every fourth of 24 is a member. The organisation has 40 people, so the ninth failed look-up of a day closes them. */
  async function fewMembers(settings: object) {
    vendors.members = 40
    for (const nth of firstPeople(24)) if (nth % 4 !== 0) vendors.strangers.add(phoneOf(nth))
    const admin = await use("wecom", settings)
    await queue("wecom", firstPeople(24), { fallback: ["folder"] })
    await Promise.all([pumpAt(minute(0)), pumpAt(minute(0))])
    return admin
  }

  it("stops asking before the look-up is closed, also with two servers, and learns more each day", async () => {
    await fewMembers({ members: 40 })
    expect([vendors.missed, await downFor("wecom")]).toEqual([7, null])
    expect((await tally("wecom")).waiting).toBeUndefined()
    expect(await db().outboxMessage.count({ where: { lastError: "lookups_stopped" } })).toBeGreaterThan(10)
    for (const day of [1, 2]) {
      vendors.missed = 0
      vendors.received.length = 0
      await queue("wecom", firstPeople(24), { at: day * (DAY + 1) })
      await pumpEach(day * (DAY + 1))
    }
    expect([vendors.received.length, vendors.callsTo(LOOKUPS.wecom)]).toEqual([6, 24])
  })

  it("goes on with the members it knows when the look-up has been closed, and says so", async () => {
    const admin = await fewMembers({ members: 1000 })
    const [known, asked] = [vendors.received.length, vendors.callsTo(LOOKUPS.wecom)]
    await queue("wecom", firstPeople(24), { at: 1 })
    await pumpEach(1)
    expect([vendors.received.length, vendors.callsTo(LOOKUPS.wecom)]).toEqual([2 * known, asked])
    expect([known > 1, await downFor("wecom")]).toEqual([true, null])
    expect((await channelsFor(admin))?.[0]?.lookups).toMatchObject({ missed: 9, closed: true })
  })

  it("keeps neither number nor id readable, and a test finds somebody who has joined since", {
    tags: "ci",
  }, async () => {
    const admin = await use("wecom")
    vendors.strangers.add(phoneOf(0))
    await queue("wecom", [0, 1])
    await pumpEach(0)
    vendors.strangers.clear()
    accepted(await testChannel(admin, testChannelInput.parse({ kind: "wecom", to: phoneOf(0) })))
    expect(JSON.stringify(await db().channelLookup.findMany())).not.toContain("1380000000")
  })

  it("is asked for a token once an hour while the secret is wrong, and at once when it is corrected", async () => {
    await switchOn(vendors.settingsOf("wecom", "wrong"))
    await queue("wecom", firstPeople(12))
    await pumpEach(0, 0.05, 0.1, 2, 30, 59)
    expect([vendors.callsTo("gettoken"), await downFor("wecom")]).toEqual([1, "credentials: 40001"])
    await use("wecom")
    await pumpEach(59)
    expect(await tally("wecom")).toEqual({ sent: 12 })
  })
})

it("飞书 gives one person five messages a second, in their order", async () => {
  await use("feishu")
  for (const title of "1234567") await queue("feishu", [0], { title })
  await pumpEach(0)
  expect(vendors.received).toHaveLength(5)
  await pumpEach(0.05)
  expect(vendors.received.map(({ text }) => text).join("")).toBe("1234567")
})

describe("腾讯云", () => {
  it.each([
    [6, 0, "王伟,云溪县第十…", 4],
    [12, 0, "王伟,云溪县第十九届人大一次…", 3],
    [8, 8, "王伟,云溪县第十九届…", 2],
    [Infinity, 0, "王伟,云溪县第十九届人大一次会议会场调整", 2],
  ])("that allows %d characters, with the setting %i, gets %s", async (allowed, valueLength, text, calls) => {
    vendors.valueLength = allowed
    await use("tencent", { valueLength })
    await queue("sms", [0, 1])
    await pumpEach(0)
    expect([vendors.received.map((one) => one.text), vendors.calls.length]).toEqual([[text, text], calls])
  })

  it.each([0, 2])(
    "allows two a day; with the setting %i the third goes another way at once, or waits and says why",
    async (perPersonDay) => {
      vendors.perNumber = 2
      await use("tencent", { perPersonDay })
      await queue("sms", [0, 0, 0], { fallback: ["folder"] })
      await queue("sms", [0])
      await pumpEach(0)
      expect([await tally("sms"), await tally("folder")]).toEqual([{ sent: 2, failed: 1, waiting: 1 }, { waiting: 1 }])
      expect(await db().outboxMessage.count({ where: { lastError: { startsWith: "person_limit" } } })).toBe(2)
    },
  )

  it.each(["InternalError.Timeout", "InternalError.SendAndRecvFail"])(
    "is not handed a message again after %s",
    async (code) => {
      await use("tencent")
      vendors.faults.set("tencent", { code })
      await queue("sms", [0])
      await pumpEach(0, 2, 10)
      expect(vendors.calls).toHaveLength(1)
      expect(await db().outboxMessage.findMany()).toMatchObject([{ lastError: "unsure", failedAt: minute(2) }])
    },
  )
})

it("a channel that was stored without any of the account's limits sends as before", async () => {
  const { kind, perSecond: _, ...stored } = { perSecond: 0, ...vendors.settingsOf("aliyun") }
  const sealed = seal(JSON.stringify({ ...stored, perMinute: 2, position: 5, optIn: false }), SEALED_AS)
  await db().channel.create({ data: { kind, sealed } })
  await queue("sms", firstPeople(3))
  await pumpEach(0)
  expect(await tally("sms")).toEqual({ sent: 2, waiting: 1 })
})
