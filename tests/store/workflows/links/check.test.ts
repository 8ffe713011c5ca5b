import { readdirSync, readFileSync } from "node:fs"
import { resolve } from "node:path"
import { renderToStaticMarkup } from "react-dom/server"
import { beforeAll, expect, test } from "vitest"
import { ACTS } from "@/app/_link/acts"
import OwnDataPage from "@/app/p/[link]/data/page"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { issueStandingLink } from "@/lib/core/directory/store/standing-links"
import { db } from "@/lib/platform/db"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { checkedHolder } from "@/lib/workflows/links/queries/check"
import { linkCheckFor } from "@/lib/workflows/links/queries/helped"
import { standingLinksFor } from "@/lib/workflows/links/store/addresses"
import { tryDigits, unlockHolder } from "@/lib/workflows/links/store/check"
import { replaceAllLinks } from "@/lib/workflows/links/store/end"
import { accepted, codeOf, NOW, published } from "@/tests/store/workflows/publishing/flow"
import { type SmallSession, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { sent } from "@/tests/support/framework/headers"
import { LINK_KITS, stageLinkKits } from "@/tests/support/link-kits"
import { makeUser } from "@/tests/support/users"

freshDatabase()

/** "/p/[link]/cars" → its file. */
const POSTED = new Map(
  readdirSync("app", { recursive: true, encoding: "utf8" })
    .filter((file) => /^[ps]\/.*route\.tsx?$/.test(file))
    .map((file) => `app/${file}`)
    .filter((file) => /export .*\bPOST\b/.test(readFileSync(file, "utf8")))
    .map((file) => [file.replace(/^app|\/route\.tsx?$/g, ""), file]),
)
const belowLink = (route: string): string => route.replace(/^\/\w\/\[\w+]/, "")

async function ask(address: string, init: RequestInit): Promise<Response> {
  const request = new Request(`http://localhost${address}`, init)
  for (const [route, file] of POSTED) {
    const found = new RegExp(`^${route.replace(/\[(\w+)]/g, "(?<$1>[^/]+)")}$`).exec(new URL(request.url).pathname)
    const handlers = found && (await import(/* @vite-ignore */ resolve(file)))
    if (found) return handlers[request.method](request, { params: Promise.resolve({ ...found.groups }) })
  }
  throw new Error(`no route for ${address}`)
}

const post = (address: string, fields: string | object, cookie = "") =>
  ask(address, { method: "POST", headers: { accept: "application/json", cookie }, body: new URLSearchParams(fields) })
const isAsked = async (...request: Parameters<typeof post>): Promise<boolean> =>
  (await (await post(...request)).text()).startsWith('{"question"')
const cookieOf = (response: Response): string => response.headers.get("set-cookie").split(";")[0]

let session: SmallSession
let admin: Awaited<ReturnType<typeof makeUser>>
beforeAll(async () => {
  session = await smallSession()
  await published(session)
  admin = await makeUser("admin", "ADMINISTRATOR")
  await db().officeSettings.create({ data: { id: "office", settings: { asksDigits: true } } })
})

async function holder(name: string, phone: string) {
  const participationId = session.people[name]
  const { personId } = await db().participation.update({
    where: { id: participationId },
    data: { person: { update: { phone } } },
  })
  accepted(await issueStandingLink(admin, { personId }, NOW))
  const addresses = async () => ({
    own: accepted(await linkTokensFor(admin, session.eventId, [participationId]))[0].path,
    standing: (await standingLinksFor(admin, { personId }))[0].path,
  })
  return { personId, participationId, addresses, ...(await addresses()) }
}

test("every form and every route that takes a post is decided, and an unknown phone is asked where the table says so", async () => {
  const { FORMS } = await import("@/app/p/[link]/forms/forms")
  expect([...new Set([...POSTED.keys()].map(belowLink))].sort()).toEqual(Object.keys(ACTS).sort())
  expect([...FORMS.keys()].sort()).toEqual(Object.keys(ACTS["/forms/[form]"]).sort())
  const { own, standing } = await holder("张三", "13900001111")
  const routes = [...POSTED.keys()].filter(
    (route) => ACTS[belowLink(route)].decision !== "open" && route !== "/s/[token]/handling/[assignmentId]",
  )
  for (const address of routes.map((route) => route.replace("/p/[link]", own).replace("/s/[token]", standing)))
    expect.soft(await isAsked(address.replace(/\[\w+]/, "leave"), ""), address).toBe(true)
  for (const [form, { decision }] of Object.entries(ACTS["/forms/[form]"]))
    expect.soft(await isAsked(`${own}/forms/${form}`, ""), form).toBe(decision !== "open")
  for (const [path, fields, asked] of [
    ["/forms/answer", "answer=ATTEND", false],
    ["/forms/answer", "answer=SUBSTITUTE", true],
    ["/forms/answer", "answer=ATTEND&answer=LEAVE", true],
    ["/suggestions/new", "then=type", false],
    ["/suggestions/new", "then=handIn", true],
    ["/suggestions/new", "then=type&step=sign", true],
  ] as const)
    expect.soft(await isAsked(own + path, fields), fields).toBe(asked)
})

test.each([
  { phone: "", tasksOnly: true, isPlaceholder: false, path: "/tasks", asked: false },
  { phone: "13900001111", tasksOnly: true, isPlaceholder: false, path: "/tasks", asked: true },
  { phone: "", tasksOnly: false, isPlaceholder: true, path: "/forms/give-name", asked: false },
  { phone: "", tasksOnly: false, isPlaceholder: true, path: "/forms/own-data", asked: true },
  { phone: "", tasksOnly: false, isPlaceholder: false, path: "/forms/leave", asked: true },
])("a narrow link without a number needs no code: %o", async ({ phone, tasksOnly, isPlaceholder, path, asked }) => {
  const { own, participationId: id } = await holder("张三", phone)
  const mark = (tasksOnly, isPlaceholder) =>
    db().participation.update({ where: { id }, data: { tasksOnly, person: { update: { isPlaceholder } } } })
  await mark(tasksOnly, isPlaceholder)
  expect.soft(await isAsked(own + path, "")).toBe(asked)
  await mark(false, false)
})

test("the right digits take the form and make the phone known for all links of that person, until these are replaced", async () => {
  const { own, standing, personId, participationId, addresses } = await holder("李龚", "13900002468")
  const leave = { scope: "event", reason: "住院", version: "1" }
  const leaves = () => db().presence.count({ where: { participationId, reason: "住院" } })
  const ownData = async () =>
    renderToStaticMarkup(await OwnDataPage({ params: Promise.resolve({ link: own.slice(3) }) }))
  const { question } = await (await post(`${own}/forms/leave`, { ...leave, holderDigits: "1111" })).json()
  expect(question).toMatch(/还可尝试 4 次.*李龚的手机号码后四位/)
  expect([await leaves(), (await ownData()).includes("2468")]).toEqual([0, false])

  const taken = await post(`${own}/forms/leave`, { ...leave, holderDigits: "２４６８" })
  expect([await taken.json(), await leaves()]).toEqual([{ location: `${own}?said=leaveAsked` }, 1])
  expect(taken.headers.get("set-cookie")).toMatch(/HttpOnly; SameSite=Lax$/)
  const cookie = cookieOf(taken)
  sent.set("cookie", cookie)
  expect(await ownData()).toContain("139****2468")
  expect(await isAsked(`${standing}/cars`, "", cookie)).toBe(false)
  expect(await isAsked(`${(await holder("张三", "13900002468")).own}/cars`, "", cookie)).toBe(true)

  accepted(await replaceAllLinks(admin, { personId }, NOW))
  expect((await post(`${own}/forms/leave`, leave, cookie)).status).toBe(404)
  expect(await isAsked(`${(await addresses()).standing}/cars`, "", cookie)).toBe(true)
})

test("attending is one press unless it ends leave, and the question says whom to ring, but never the holder", async () => {
  const { own, participationId } = await holder("张三", "13900001111")
  const { id: recipientId } = await db().noticeRecipient.findFirstOrThrow({ where: { participationId } })
  const attend = async () => (await post(`${own}/forms/answer`, { answer: "ATTEND", recipientId, version: "1" })).json()
  const name = (contactPhone: string) =>
    db().$executeRaw`UPDATE "Event" SET settings = settings || ${JSON.stringify({ contactPhone })}::jsonb`
  expect(await attend()).toHaveProperty("location")
  await db().presence.updateMany({ where: { participationId }, data: { answer: "LEAVE", decision: "PENDING" } })
  await name("0571-8800 1234")
  expect((await attend()).question).toContain('href="tel:057188001234"')
  await name("139 0000 1111")
  expect((await attend()).question).not.toContain("1111")
  await name("")
  await db().presence.updateMany({ where: { participationId }, data: { decision: "REFUSED" } })
  expect(await attend()).toHaveProperty("location")
})

test("tries at once get no further than five, the pause grows, and the office is shown the way out", async () => {
  const { personId, participationId } = await holder("王伟", "13900001357")
  const { eventId, organiser, outsider } = session
  const actor = { kind: "delegate", participationId, eventId, name: "王伟" } as const
  const asked = await checkedHolder({ personId })
  const tried = (digits: string, minutes = 0) => tryDigits(actor, asked, digits, new Date(+NOW + minutes * 60_000))
  const locked = async (reader) => (await waitingFor(reader, NOW)).filter(({ code }) => code === "link_locked")
  expect(codeOf(await tried("13"))).toBe("digits_unreadable")
  await Promise.all(Array.from({ length: 9 }, (_, at) => tried(`000${at}`)))
  expect(await db().auditEntry.count({ where: { action: "links.digits_wrong", subjectId: personId } })).toBe(5)
  expect(await tried("1357", 1)).toMatchObject({ refusal: { code: "digits_paused", minutes: 14 } })
  expect(await tried("0000", 15)).toMatchObject({ refusal: { code: "digits_paused", minutes: 30 } })
  expect([await locked(organiser), await locked(outsider)]).toMatchObject([
    [{ href: `/directory/people/${personId}` }],
    [],
  ])
  expect(codeOf(await unlockHolder(outsider, { holderId: personId }))).toBe("no_such_person")
  accepted(await unlockHolder(organiser, { holderId: personId }))
  expect([await locked(organiser), (await tried("1357", 16)).ok]).toEqual([[], true])
})

test("the office's code stands in for a number that is missing or that the page shows, and a unit is asked for its contact's", async () => {
  const { own, personId } = await holder("赵四", "")
  const codeFor = async (whose) => (await linkCheckFor(session.organiser, whose)).code
  const code = await codeFor({ personId })
  expect(await isAsked(`${own}/cars`, { holderDigits: code })).toBe(false)
  expect(await linkCheckFor(session.outsider, { personId })).toBeNull()

  await db().person.update({ where: { id: personId }, data: { phone: "13900009753", unit: "县医院" } })
  accepted(await issueStandingLink(admin, { unit: "县医院" }, NOW))
  const [{ path }] = await standingLinksFor(admin, { unit: "县医院" })
  expect(await isAsked(`${path}/follow-up`, { holderDigits: await codeFor({ unit: "县医院" }) })).toBe(false)
  await db().unit.update({ where: { name: "县医院" }, data: { liaisonId: personId } })
  expect(await isAsked(`${path}/follow-up`, { holderDigits: "9753" })).toBe(false)

  await db().$executeRaw`UPDATE "Event" SET settings = settings || '{"contactPhone": "139 0000 9753"}'`
  expect([await codeFor({ personId }), await isAsked(`${own}/cars`, { holderDigits: "9753" })]).toEqual([code, true])
})

test("without the script a page carries all that was typed, and a draft does not give the digits away", async () => {
  const { suggestions: address } = await stageLinkKits()
  const intakeId = new URL(address, "http://localhost").searchParams.get("intake")
  const typed = { ...LINK_KITS.suggestions.typed, intakeId, kind: "suggestion", contact: "13900009001" }
  const { seen } = await (await post(address, `${new URLSearchParams(typed)}&then=type`)).json()
  const form = await (await ask(address, {})).text()
  expect([form.includes('value="139********"'), form.includes('9001"')]).toEqual([true, false])

  const body = `${new URLSearchParams({ ...typed, seen, contact: "139********" })}&then=handIn`
  const page = await (await ask(address, { method: "POST", body })).text()
  const carried = [...page.matchAll(/type="hidden" name="(\w+)" value="([^"]*)"/g)].map(([, ...field]) => field)
  const taken = await ask(address, {
    method: "POST",
    body: new URLSearchParams([...carried, ["holderDigits", "9001"]]),
  })
  expect(taken.headers.get("location")).toContain("said=handIn")
  expect(await db().suggestion.count({ where: { intakeId, contact: "13900009001" } })).toBe(1)
})
