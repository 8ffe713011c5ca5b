import { NextIntlClientProvider } from "next-intl"
import { createElement } from "react"
import { prerender } from "react-dom/static"
import { expect, it } from "vitest"
import PrintPage from "@/app/(office)/events/[eventId]/print/page"
import { db } from "@/lib/platform/db"
import { LOCALE_COOKIE } from "@/lib/platform/locale-cookie"
import { messagesOf } from "@/lib/platform/messages"
import { makeSessionToken, nowSeconds, SESSION_COOKIE } from "@/lib/platform/session-token"
import { documentInput } from "@/lib/session/documents/schema"
import { printDocument } from "@/lib/session/documents/store/print"
import { reprintStale } from "@/lib/session/documents/store/reprint"
import { overviewFor } from "@/lib/workflows/readiness/queries/overview"
import { accepted, NOW, published } from "@/tests/store/workflows/publishing/flow"
import { type SmallSession, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { jar } from "@/tests/support/framework/headers"

freshDatabase()

/** The text of the Print page in English, with a bar between its parts. */
async function pageText({ eventId, organiser }: SmallSession): Promise<string> {
  await db().user.update({ where: { id: organiser.id }, data: { mustChangePassword: false } })
  const { id: sessionId } = await db().session.create({ data: { userId: organiser.id } })
  jar.set(SESSION_COOKIE, await makeSessionToken({ userId: organiser.id, sessionId, since: nowSeconds() }))
  jar.set(LOCALE_COOKIE, "en")
  const children = await PrintPage({ params: Promise.resolve({ eventId }), searchParams: Promise.resolve({}) })
  const around = { locale: "en", timeZone: "UTC", messages: messagesOf("en"), children } as const
  const { prelude } = await prerender(createElement(NextIntlClientProvider, around))
  return (await new Response(prelude).text()).replace(/(<[^>]*>)+/g, "|")
}

it("begins with the meeting's papers for a congress, and with the programme for an ordinary event", async () => {
  const session = await smallSession("order")
  const order = async () => (await pageText(session)).match(/(?<=\|)(Room signs|Group photo)(?=\|)/g)
  expect(await order()).toEqual(["Group photo", "Room signs"])
  await db().event.update({
    where: { id: session.eventId },
    data: { settings: { eventType: "ordinary" }, draftRevision: { increment: 1 } },
  })
  expect(await order()).toEqual(["Room signs", "Group photo"])
})

it("offers the sign-in sheet and the lists of names when all sessions are open and have no speaker", async () => {
  const session = await smallSession("open")
  const { eventId } = session
  await db().seatingPlan.deleteMany({ where: { eventId } })
  await db().meetingScope.deleteMany({ where: { meeting: { eventId } } })
  await db().event.update({ where: { id: eventId }, data: { settings: { eventType: "ordinary" } } })
  expect(await pageText(session)).toMatch(/\|Names by session\|.*\|Sign-in sheet\|Open to all/)
})

it("asks for the grid, the signs and the lists of names again after a change, until they are printed", async () => {
  const session = await smallSession("stale")
  const { organiser, eventId } = session
  const warnings = async () =>
    (await overviewFor(organiser, eventId, NOW, () => []))?.findings.filter(({ code }) => code === "handouts_outdated")
  await published(session)
  for (const kind of ["programme-grid", "room-signs", "session-lists"])
    accepted(await printDocument(organiser, eventId, documentInput.parse({ kind }), { now: NOW, locale: "en" }))
  await db().meeting.update({ where: { id: session.opening }, data: { title: "开幕会" } })
  await published(session)
  const listed = "|Schedule by room|Room signs|Names by session|"
  expect(await pageText(session)).toContain(listed)
  expect((await warnings()).map(({ sentence }) => sentence.values.schedule).sort()).toEqual([
    "programme_grid",
    "room_signs",
    "session_lists",
  ])
  accepted(await reprintStale(organiser, eventId, { now: new Date(NOW.getTime() + 60_000), locale: "en" }))
  expect(await pageText(session)).not.toContain(listed)
  expect(await warnings()).toEqual([])
})
