import { addMinutes } from "date-fns"
import { afterAll, beforeAll, expect, test, vi } from "vitest"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { drainOutbox } from "@/lib/core/notices/store/drain"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { reportingReplyChanges } from "@/lib/workflows/links/store/reply-changes"
import { accepted, published } from "@/tests/store/workflows/publishing/flow"
import { type SmallSession, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { post } from "./requests"

freshDatabase()

async function mailsAfter(minutes: number) {
  const mails = []
  const send = async (mail) => ({ sent: mails.push(mail) > 0 })
  await drainOutbox(() => addMinutes(clock.now(), minutes), { send, close: () => undefined })
  return mails
}

let session: SmallSession
beforeAll(async () => {
  // Mail counts as set up. `mailsAfter` takes the messages, so nothing is sent.
  vi.stubEnv("SMTP_URL", "smtp://mail.invalid")
  session = await smallSession()
  await published(session, clock.now())
  await mailsAfter(5)
})
afterAll(() => void vi.unstubAllEnvs())

async function invitee(name: string, email: string) {
  const participationId = session.people[name]
  await db().participation.update({
    where: { id: participationId },
    data: { person: { update: { email, phone: "13900001111" } } },
  })
  const [{ path }] = accepted(await linkTokensFor(session.organiser, session.eventId, [participationId]))
  const { id: recipientId } = await db().noticeRecipient.findFirstOrThrow({ where: { participationId } })
  const send = async (form: string, fields: object, cookie = "") => {
    const response = await post(`${path}/forms/${form}`, { version: "1", ...fields }, cookie)
    expect(await response.json()).toHaveProperty("location")
    return response
  }
  const absence = () => db().presence.findFirstOrThrow({ where: { participationId, endedAt: null, answer: "LEAVE" } })
  return {
    participationId,
    accept: () => send("answer", { answer: "ATTEND", recipientId }),
    decline: (more = {}, cookie = "") => send("leave", { scope: "event", reason: "出差", ...more }, cookie),
    takeBack: async (cookie = "") => send("withdraw-leave", { presenceId: (await absence()).id }, cookie),
  }
}

test("a first yes sends nothing, and a no through the link is mailed to its owner with what it replaced and the way back", async () => {
  const { accept, decline } = await invitee("李龚", "ligong@example.org")
  await accept()
  expect(await mailsAfter(1)).toEqual([])
  await decline()
  const [mail, ...others] = await mailsAfter(1)
  expect([mail.to, others]).toEqual(["ligong@example.org", []])
  expect(mail.text).toContain("整个活动：参加 → 不参加")
  expect(mail.text).toMatch(/改回[\s\S]*\/[ps]\/[\w-]{43}/)
})

test("many changes make one mail at once, and one an hour later with the reply as it stands", async () => {
  const { decline, takeBack } = await invitee("张三", "zhangsan@example.org")
  for (let round = 0; round < 4; round++) {
    await decline()
    await takeBack()
  }
  await decline({ scope: `meeting:${session.opening}` })
  expect((await mailsAfter(1)).map(({ text }) => text.includes("整个活动：未答复 → 不参加"))).toEqual([true])
  const { title } = await db().meeting.findUniqueOrThrow({ where: { id: session.opening } })
  const [later, ...others] = await mailsAfter(61)
  expect(others).toEqual([])
  expect(later.text).toContain(`${title}：不参加`)
  expect(later.text).not.toContain("整个活动：不参加")
})

test("a changed choice, diet or guest is named, and somebody without an address is put on no list to ring", async () => {
  const { eventId } = session
  const { participationId } = await invitee("赵四", "zhaosi@example.org")
  const { id: questionId, options } = await db().question.create({
    data: { eventId, label: "分论坛", kind: "ONE", options: { create: [{ label: "甲" }, { label: "乙" }] } },
    include: { options: { orderBy: { label: "desc" } } },
  })
  await db().questionAnswer.create({
    data: { participationId, questionId, optionId: options[0].id, chosenAt: clock.now() },
  })
  const guest = await db().participation.create({
    data: {
      event: { connect: { id: eventId } },
      guestOf: { connect: { id: participationId } },
      category: "INVITED",
      diet: "花生过敏",
      person: { create: { name: "钱五" } },
    },
  })
  await reportingReplyChanges({ kind: "delegate", participationId, eventId, name: "赵四" }, async () => {
    await db().questionAnswer.updateMany({ where: { participationId }, data: { optionId: options[1].id } })
    await db().participation.update({ where: { id: guest.id }, data: { diet: "" } })
  })
  const [{ text }] = await mailsAfter(1)
  expect(text).toContain(`分论坛：${options[0].label} → ${options[1].label}`)
  expect(text).toContain("钱五 · 饮食：花生过敏 → 未答复")

  await (await invitee("王伟", "")).decline()
  expect([await mailsAfter(1), await db().handMessage.count({ where: { kind: "links" } })]).toEqual([[], 0])
})

test("a change from a phone that has given the digits sends nothing", async () => {
  await db().officeSettings.create({ data: { id: "office", settings: { asksDigits: true } } })
  const { decline, takeBack } = await invitee("周海燕", "zhou@example.org")
  const cookie = (await decline({ holderDigits: "1111" })).headers.get("set-cookie").split(";")[0]
  await takeBack(cookie)
  expect(await mailsAfter(61)).toEqual([])
})
