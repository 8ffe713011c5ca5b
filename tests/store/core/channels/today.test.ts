import { expect, it, onTestFinished } from "vitest"
import { deliveriesFor } from "@/lib/core/notices/queries/deliveries"
import { enqueue } from "@/lib/core/notices/store/outbox"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { startMailServer } from "@/tests/store/core/notices/mail/mail-server"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { plainMail } from "@/tests/support/plain-mail"
import { expectConsole } from "@/tests/support/quiet"
import { minute, notify, pumpAt, switchOn } from "./sending"

freshDatabase({ forEachTest: true })

const shownTo = async (actor: UserActor, later: number) =>
  (await waitingFor(actor, minute(later), "en")).filter(({ code }) => code === "channel_failing")

/** A notice to two people, which the mail server answers with `reply.text`. */
async function noticeAnswered(reply: { text: string | number }) {
  expectConsole(/mail_server/)
  const session = await smallSession()
  const smtp = await startMailServer({ answer: () => reply.text })
  onTestFinished(smtp.stop)
  const admin = await switchOn({ kind: "mail", url: smtp.url, sign: "huiwu@yunxi.example" })
  const ids = Object.values(session.people).slice(0, 2)
  for (const [nth, id] of ids.entries())
    await db().participation.update({ where: { id }, data: { person: { update: { email: `p${nth}@example.cn` } } } })
  await notify(session, ids)
  await pumpAt(minute(0))
  return { ...session, admin, smtp }
}

it("Today names a fault of the sending account to administrators and to those whose notices wait, until it is fixed", async () => {
  const reply: { text: string | number } = { text: "554 5.2.2 mailbox full; STOREDRV.Submission.Exception" }
  const { admin, organiser, outsider, eventId, smtp } = await noticeAnswered(reply)
  const sentence = "Email is paused: 2 messages are waiting"
  expect(await shownTo(admin, 1)).toMatchObject([
    { sentence, href: "/admin/channels", detail: expect.stringMatching(/sender’s mailbox is full.*STOREDRV/) },
  ])
  expect(await shownTo(organiser, 1)).toMatchObject([
    {
      sentence,
      href: `/events/${eventId}/notices/deliveries`,
      detail:
        "The sender’s mailbox is full: clear it or enlarge it. Tell an administrator. Sending resumes once it is fixed.",
    },
  ])
  expect(await shownTo(outsider, 1)).toEqual([])
  await pumpAt(minute(11))
  expect((await untoldFor(organiser, minute(11))).people).toBe(2)

  reply.text = 250
  await pumpAt(minute(22))
  expect([smtp.received.length, (await untoldFor(organiser, minute(22))).people]).toEqual([2, 0])
  expect([await shownTo(admin, 22), await shownTo(organiser, 22)]).toEqual([[], []])
})

it("the delivery log gives a round the subject of most of its messages", async () => {
  const { organiser, eventId } = await smallSession()
  const messages = ["A change", "A change", "The first notice"].map((subject, nth) => ({
    channel: "mail",
    kind: "test",
    dedupeKey: String(nth),
    round: "round",
    payload: { eventId, name: "王伟", to: "wang@example.cn", ...plainMail(subject, "") },
  }))
  await enqueue(db(), messages, minute(0))
  expect((await deliveriesFor(organiser, eventId, { round: "", search: "" })).shown.title).toBe("A change")
})

it("Today shows a busy server only when that lasts", async () => {
  const { admin } = await noticeAnswered({ text: "421 4.4.5 Server busy" })
  expect([(await shownTo(admin, 1)).length, (await shownTo(admin, 6)).length]).toEqual([0, 1])
})
