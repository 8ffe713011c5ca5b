import { afterEach, beforeEach, vi } from "vitest"
import * as confirmation from "@/app/r/[key]/[token]/route"
import * as form from "@/app/r/[key]/route"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { saveRegistrationSettings } from "@/lib/workflows/registration/store/settings"
import { conference, NOW, THURSDAY } from "@/tests/store/core/guest-list/conference"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { sent } from "@/tests/support/framework/headers"

/** Mail is queued and never sent. */
export function withMailAndClock() {
  beforeEach(() => {
    vi.stubEnv("SMTP_URL", "smtp://mail.invalid")
    vi.stubEnv("HUIWU_URL", "https://events.invalid")
    vi.spyOn(clock, "now").mockReturnValue(NOW)
    sent.set("accept-language", "en")
  })
  afterEach(() => {
    vi.unstubAllEnvs()
    vi.restoreAllMocks()
  })
}

async function request(address, fields) {
  const url = new URL(address, "http://localhost")
  const [, , key, token] = url.pathname.split("/")
  const init = fields && { method: "POST", body: new URLSearchParams(fields) }
  const answer = await (token ? confirmation : form)[init ? "POST" : "GET"](new Request(url, init), {
    params: Promise.resolve({ key, token }),
  })
  return { status: answer.status, location: answer.headers.get("location"), text: await answer.text() }
}

/** A published conference with Ann on its list and one place in Maps, whose link is on. */
export async function registering(settings = {}) {
  const forum = await conference()
  const { actor, eventId } = forum
  await forum.addProgramme(2)
  accepted(
    await forum.addPeople("Name,Email,Workshop,Main course,Diet\nAnn Young,ann@example.org,Maps,Beef,no walnuts"),
  )
  await forum.publish()
  await forum.openForm()
  const setLink = (more) =>
    saveRegistrationSettings(
      actor,
      { eventId, isOn: true, needsApproval: false, privacyNote: "Kept for a month.", ...more },
      NOW,
    )
  accepted(await setLink(settings))
  return { ...forum, ...(await openLink(forum)), setLink }
}

/** What a visitor does at the registration link of a conference. */
export async function openLink(forum) {
  const { eventId } = forum
  const path = `/r/${(await db().registrationLink.findUniqueOrThrow({ where: { eventId } })).key}`
  const mails = async (to) =>
    (await db().outboxMessage.findMany({ orderBy: { number: "asc" } }))
      .map(({ payload }) => payload)
      .filter((mail) => mail.to === to)
  const linkIn = async (to) => (await mails(to)).flatMap(({ text }) => text.match(/\/r\/\S+/) ?? []).at(-1)
  async function send(name, email, { answers = {}, ...more } = {}) {
    const chosen = Object.entries(await forum.byIds(answers)).map(([id, [value]]) => [`q.${id}`, value])
    return request(path, { name, email, asksDays: "yes", days: THURSDAY, ...Object.fromEntries(chosen), ...more })
  }
  const confirm = async (email) => request(await linkIn(email), {})
  return { path, request, mails, linkIn, send, confirm }
}
