// @module-tag long
import { expect, onTestFinished, test, vi } from "vitest"
import { readReply } from "@/app/_link/reply-fields"
import { FORMS } from "@/app/p/[link]/forms/forms"
import { GET as replyForm } from "@/app/p/[link]/reply/route"
import { GET as home } from "@/app/p/[link]/route"
import { loadAttendees } from "@/lib/core/guest-list/queries/attendees"
import { ownReplyInput } from "@/lib/core/guest-list/schema"
import { invitePeople } from "@/lib/core/guest-list/store/form"
import { recordReturn } from "@/lib/core/leave/store/periods"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { changeInput } from "@/lib/workflows/late-change/schema"
import { answerReplyForm } from "@/lib/workflows/personal-page/store/reply"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { makeChange } from "@/tests/support/late-change"
import { conference, NOW } from "./conference"

freshDatabase({ forEachTest: true })

const PEOPLE = `Name,Email,RSVP,Guests
Karl Winter,karl@example.org,Yes,Al Orr; Bo Orr
Ruth Adler,ruth@example.org,Yes,Martin Adler`

async function gala(settings = {}) {
  const forum = await conference()
  await forum.addProgramme()
  accepted(await forum.addPeople(PEOPLE))
  await forum.openForm({ mostGuests: 0, ...settings })
  await forum.publish()
  vi.spyOn(clock, "now").mockReturnValue(NOW)
  onTestFinished(() => vi.restoreAllMocks())
  async function read(handler, name, query = "") {
    const link = await forum.linkOf(name)
    const request = new Request(`http://localhost/p/${link}${query}`)
    return (await handler(request, { params: Promise.resolve({ link }) })).text()
  }
  /** What a browser would send of a page that nobody has touched. */
  async function shownFields(handler, name, query = "") {
    const fields = new URLSearchParams()
    for (const [input] of (await read(handler, name, query)).matchAll(/<input [^>]+>/g)) {
      const attribute = (key) => new RegExp(` ${key}="([^"]*)"`).exec(input)?.[1] ?? ""
      if (!["radio", "checkbox"].includes(attribute("type")) || input.includes(' checked=""'))
        fields.append(attribute("name"), attribute("value"))
    }
    return fields
  }
  async function send(name, changes) {
    const fields = await shownFields(replyForm, name)
    for (const [key, value] of Object.entries<string>(changes)) fields.set(key, value)
    return editPlan(answerReplyForm)(await forum.delegateOf(name), ownReplyInput.parse(readReply(fields)), NOW)
  }
  const withReply = async (wanted) =>
    (await loadAttendees(db(), forum.eventId)).flatMap(({ name, reply }) => (reply === wanted ? name : [])).sort()
  /** All that notices have told them, as JSON. */
  async function heardBy(name) {
    const where = { participationId: await forum.idOf(name) }
    const changes = (await db().noticeRecipient.findMany({ where })).flatMap((copy) => JSON.stringify(copy.changes))
    return changes.join(" ")
  }
  return { ...forum, heardBy, read, shownFields, send, withReply }
}

test("a host's no keeps a table of guests, and takes a plus-one along unless the host says otherwise", async () => {
  const { send, withReply } = await gala()
  accepted(await send("Karl Winter", { reply: "DECLINED" }))
  accepted(await send("Ruth Adler", { reply: "DECLINED" }))
  expect(await withReply("COMING")).toEqual(["Al Orr", "Bo Orr"])
  accepted(await send("Ruth Adler", { "guest0.reply": "COMING" }))
  accepted(await send("Karl Winter", { "guest0.reply": "SAME", "guest1.reply": "SAME" }))
  expect(await withReply("COMING")).toEqual(["Martin Adler"])
  accepted(await send("Karl Winter", { reply: "COMING", "guest0.reply": "DECLINED", "guest1.reply": "DECLINED" }))
  expect(await withReply("COMING")).toEqual(["Karl Winter", "Martin Adler"])
})

test("a guest who does not come stays on the list and on the form", async () => {
  const { send, withReply, answer } = await gala()
  accepted(await send("Ruth Adler", { "guest0.reply": "DECLINED" }))
  accepted(await send("Ruth Adler", {}))
  accepted(await answer("Ruth Adler", { guests: [] }))
  expect(await withReply("DECLINED")).toEqual(["Martin Adler"])
  accepted(await send("Ruth Adler", { "guest0.reply": "SAME" }))
  expect(await withReply("DECLINED")).toEqual([])
})

test("a guest cannot come back to a full event", async () => {
  const { send, openForm, withReply } = await gala()
  accepted(await send("Ruth Adler", { reply: "DECLINED" }))
  await openForm({ places: 3 })
  expect(await send("Ruth Adler", { "guest0.reply": "COMING" })).toMatchObject({
    refusal: { code: "no_place_for_guest" },
  })
  accepted(await send("Ruth Adler", { reply: "COMING", "guest0.reply": "COMING" }))
  expect(await withReply("WAITING")).toEqual(["Martin Adler", "Ruth Adler"])
})

test("apologies keep the guests who are ticked", async () => {
  const { shownFields, delegateOf, idOf, withReply } = await gala()
  const ticked = async (name) => (await shownFields(home, name, "?leave=event")).getAll("staying")
  expect([(await ticked("Karl Winter")).length, await ticked("Ruth Adler")]).toEqual([2, []])
  const fields = { version: "1", scope: "event", reason: "", asksGuests: "yes", staying: await idOf("Bo Orr") }
  accepted(await editPlan(FORMS.get("leave"))(await delegateOf("Karl Winter"), fields))
  expect(await withReply("DECLINED")).toEqual(["Al Orr", "Karl Winter"])
})

const LATER = new Date(NOW.getTime() + 60_000)

test("a host who has declined hears that their guest comes after all, and not of their own answer", async () => {
  const { actor, eventId, send, publish, idOf, withReply, heardBy } = await gala()
  accepted(await send("Ruth Adler", { reply: "DECLINED" }))
  await publish()
  expect(await heardBy("Ruth Adler")).not.toContain("Martin Adler")
  const where = { participationId: await idOf("Martin Adler"), endedAt: null }
  const { id } = await db().presence.findFirstOrThrow({ where })
  accepted(await editPlan(recordReturn)(actor, { eventId, id }, LATER))
  await publish()
  expect(await heardBy("Ruth Adler")).toContain("Martin Adler is expected again.")
  expect(await withReply("DECLINED")).toEqual(["Ruth Adler"])
})

test("a host hears that the organiser has entered a guest's no", async () => {
  const { setCell, publish, heardBy } = await gala()
  accepted(await setCell("Al Orr", "reply", "DECLINED"))
  await publish()
  expect(await heardBy("Karl Winter")).toContain("No longer expected: Al Orr.")
})

test("a guest's substitute takes their place in the party, and the host is told", async () => {
  const { actor, eventId, idOf, heardBy, read, send, withReply } = await gala()
  const happened = { what: "substitute", who: await idOf("Martin Adler"), scope: "event", name: "Nina Vale" }
  const blank = { post: "", reason: "", approvedBy: "", phone: "", email: "" }
  accepted(await makeChange(actor, changeInput.parse({ eventId, happened: { ...happened, ...blank } }), LATER))
  const substitute = await db().participation.findUniqueOrThrow({ where: { id: await idOf("Nina Vale") } })
  expect(substitute.guestOfId).toBe(await idOf("Ruth Adler"))
  expect(await heardBy("Ruth Adler")).toContain("Nina Vale comes instead of Martin Adler.")
  const form = await read(replyForm, "Ruth Adler")
  expect([form.includes("Nina Vale"), form.includes("Martin Adler")]).toEqual([true, false])
  accepted(await send("Ruth Adler", {}))
  expect(await withReply("REPLACED")).toEqual(["Martin Adler"])
})

test("unnamed places stay in the order of their numbers", async () => {
  const { setCell, eventId } = await gala()
  accepted(await setCell("Ruth Adler", "guests", Array(9).fill("+1").join("; ")))
  const numbers = (await loadAttendees(db(), eventId)).flatMap(({ name }) => /\d/.exec(name) ?? [])
  expect(numbers.join("")).toBe("23456789")
})

test("an invitation names the party, and the places that its host may fill", async () => {
  vi.stubEnv("SMTP_URL", "smtp://mail.invalid")
  onTestFinished(() => vi.unstubAllEnvs())
  const { actor, eventId, addPeople, openForm } = await conference()
  const rows = "Al Orr,al@example.org,Orr,\nBo Orr,,Orr,\nCy Fox,cy@example.org,,Di Fox; +1"
  accepted(await addPeople(`Name,Email,Party,Guests\n${rows}`))
  await openForm({ mostGuests: 0 })
  accepted(await invitePeople(actor, { eventId, body: "", toAll: false }, NOW))
  const mails = (await db().outboxMessage.findMany()).map(({ payload: { to, text } }) => [to, text])
  const texts = Object.fromEntries(mails)
  expect(texts["al@example.org"]).toContain("This invitation is also for Bo Orr.")
  expect(texts["al@example.org"]).not.toContain("You may name")
  expect(texts["cy@example.org"]).toMatch(/also for Di Fox\..*You may name 1 guest in your reply\./s)
})
