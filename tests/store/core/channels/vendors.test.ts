import { afterEach, beforeEach, describe, expect, it } from "vitest"
import { z } from "zod"
import { channelsFor } from "@/lib/core/channels/queries"
import { saveChannelInput, testChannelInput } from "@/lib/core/channels/schema"
import { saveChannel, testChannel } from "@/lib/core/channels/store"
import { drainOutbox } from "@/lib/core/notices/store/drain"
import { takeReport } from "@/lib/core/notices/store/settle"
import { LOCK_MINUTES } from "@/lib/core/notices/store/take"
import { channelSettings, SENDING_CHANNELS } from "@/lib/kernel/channels"
import { openChannel } from "@/lib/platform/channels/open"
import type { MailTransport } from "@/lib/platform/channels/sender"
import { postedReports } from "@/lib/platform/channels/sms"
import { db } from "@/lib/platform/db"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { type SmallSession, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { expectConsole } from "@/tests/support/quiet"
import { VENDOR_NAMES, VENDOR_SECRET } from "@/tests/support/vendor-protocols"
import type { Vendors } from "@/tests/support/vendors"
import { startVendors } from "@/tests/support/vendors"
import { deliveryStates, minute, notify, pumpAt, switchOn } from "./sending"

freshDatabase({ forEachTest: true })
let session: SmallSession
let vendors: Vendors
beforeEach(async () => {
  session = await smallSession()
  vendors = await startVendors()
})
afterEach(() => vendors.stop())

const PHONE = "13900000000"
const APPS = ["wecom", "dingtalk", "feishu"] as const
const tellWang = (later = 0) => notify(session, [session.people.王伟], minute(later))
const states = () => deliveryStates(session)

describe.each(VENDOR_NAMES)("%s", (vendor) => {
  it("sends a test message with the right secret only, and the secret shows nowhere", async () => {
    const settings = vendors.settingsOf(vendor)
    const input = testChannelInput.parse({ ...settings, to: PHONE })
    expect(codeOf(await testChannel(await switchOn(vendors.settingsOf(vendor, "wrong")), input))).toBe("channel_failed")
    const admin = await switchOn(settings)
    accepted(await testChannel(admin, input))
    expect(vendors.received).toMatchObject([{ vendor, text: expect.stringContaining("测试消息") }])
    const [stored] = await db().$queryRaw<
      object[]
    >`SELECT (SELECT json_agg(c) FROM "Channel" c) AS channels, (SELECT json_agg(a) FROM "AuditEntry" a) AS audit`
    expect(JSON.stringify([stored, await channelsFor(admin)])).not.toContain(VENDOR_SECRET)
  })

  it("waits while the vendor is down or over its quota, and then sends once", async () => {
    await switchOn(vendors.settingsOf(vendor))
    await notify(session, Object.values(session.people))
    expectConsole(/mail_server/)
    for (let later = 0; later < 8; later++) {
      vendors.faults.set(vendor, later % 2 ? "down" : "quota")
      await pumpAt(minute(later))
    }
    expect(vendors.received).toEqual([])
    expect(await db().channel.findFirst()).toMatchObject({ downSince: minute(0) })
    vendors.faults.clear()
    await Promise.all([pumpAt(minute(11)), pumpAt(minute(11))])
    await pumpAt(minute(40))
    expect(vendors.received).toHaveLength(vendor === "robot" ? 1 : 5)
    expect(await db().channel.findFirst()).toMatchObject({ downSince: null })
  })
})

describe.each(VENDOR_NAMES.filter((one) => one !== "robot"))("%s", (vendor) => {
  beforeEach(async () => {
    await switchOn(vendors.settingsOf(vendor))
    await tellWang()
  })
  const afterDoubt = APPS.some((one) => one === vendor) ? `${vendor} accepted` : "sms failed"

  it("does not deliver twice when the answer is lost", async () => {
    expectConsole(/mail_server/)
    vendors.faults.set(vendor, "lost")
    await pumpAt(minute(0))
    vendors.faults.clear()
    await pumpAt(minute(2))
    expect(vendors.received).toMatchObject([{ to: PHONE, text: expect.stringContaining("王伟") }])
    expect(await states()).toEqual([afterDoubt])
  })

  it("does not deliver twice when the server dies between sending and writing", async () => {
    const { kind, ...settings } = saveChannelInput.parse(vendors.settingsOf(vendor))
    const channel = z.enum(SENDING_CHANNELS).parse(kind)
    const real = openChannel(channel, settings)
    const dying: MailTransport = {
      ...real,
      send: (mail) => real.send(mail).then(() => Promise.reject(new Error("died"))),
    }
    await expect(drainOutbox(() => minute(0), dying, channel)).rejects.toThrow("died")
    await pumpAt(minute(LOCK_MINUTES + 1))
    expect(vendors.received).toHaveLength(1)
    expect(await states()).toEqual([afterDoubt])
  })

  it("gives up somebody whom the vendor does not know, and sends the same words twice when asked twice", async () => {
    const unknown = [vendors.strangers.add(PHONE), vendors.wrongNumbers.add(PHONE)]
    await pumpAt(minute(0))
    expect(await states()).toEqual([expect.stringContaining("failed")])
    for (const numbers of unknown) numbers.clear()
    await db().channelLookup.deleteMany()
    await tellWang(1)
    await tellWang(2)
    await pumpAt(minute(2))
    expect(vendors.received).toHaveLength(2)
  })
})

it.each(APPS)("%s fetches a new token when its own has expired", async (vendor) => {
  const { send } = openChannel(vendor, channelSettings.parse(vendors.settingsOf(vendor)))
  for (const token of ["first", "second"]) {
    vendors.token = token
    expect(await send({ to: PHONE, subject: "", text: "通知", messageId: token })).toMatchObject({ sent: true })
  }
  expect(vendors.received).toHaveLength(2)
})

it("asks 钉钉 whether a message was read", async () => {
  await switchOn(vendors.settingsOf("dingtalk"))
  await tellWang()
  await pumpAt(minute(0))
  await pumpAt(minute(2))
  expect(await states()).toEqual(["dingtalk read"])
})

it.each([
  [{ id: "1", state: "read" }, "read"],
  [{ biz_id: "1", success: true }, "delivered"],
  [{ sid: "1", report_status: "FAIL", errmsg: "UNDELIV" }, "failed"],
])("takes the report %j, also twice", async (posted, state) => {
  await switchOn(vendors.settingsOf("gateway"))
  await tellWang()
  await pumpAt(minute(0))
  for (const report of postedReports.parse([posted, posted])) {
    expect(await takeReport("mail", report, minute(1))).toBe(false)
    expect(await takeReport("sms", report, minute(1))).toBe(true)
  }
  expect(await states()).toEqual([`sms ${state}`])
  expect(await db().noticeRecipient.count({ where: { mailedAt: null } })).toBe(Number(state === "failed"))
})

it("does not hand a stored secret to another server", async () => {
  const admin = await switchOn(vendors.settingsOf("wecom"))
  const input = saveChannelInput.parse(vendors.settingsOf("wecom", ""))
  accepted(await saveChannel(admin, input))
  expect(codeOf(await saveChannel(admin, { ...input, url: "http://other.example" }))).toBe("channel_setting_wrong")
})
