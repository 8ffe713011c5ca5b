import { beforeAll, expect, test } from "vitest"
import { moveInput } from "@/lib/follow-up/follow-up/schema/inputs"
import { moveItem } from "@/lib/follow-up/follow-up/store/items"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { LINK_KITS, stageLinkKits } from "@/tests/support/link-kits"

freshDatabase()

const ROUTES = {
  "/p/[link]/forms/[form]": await import("@/app/p/[link]/forms/[form]/route"),
  "/p/[link]/tasks": await import("@/app/p/[link]/tasks/route"),
  "/s/[token]": await import("@/app/s/[token]/route"),
  "/s/[token]/cars": await import("@/app/s/[token]/cars/route"),
  "/s/[token]/follow-up": await import("@/app/s/[token]/follow-up/route"),
  "/s/[token]/record": await import("@/app/s/[token]/record/route"),
  "/s/[token]/replies": await import("@/app/s/[token]/replies/route"),
  "/s/[token]/handling/[assignmentId]": await import("@/app/s/[token]/handling/[assignmentId]/route"),
  "/s/[token]/suggestions/[itemId]": await import("@/app/s/[token]/suggestions/[itemId]/route"),
  "/n/[token]": await import("@/app/n/[token]/route"),
}

function ask(address: string, init: RequestInit = {}): Promise<Response> {
  const request = new Request(`http://localhost${address}`, init)
  for (const [route, handlers] of Object.entries(ROUTES)) {
    const found = new RegExp(`^${route.replace(/\[(\w+)]/g, "(?<$1>[^/]+)")}$`).exec(new URL(request.url).pathname)
    if (found) return handlers[request.method](request, { params: Promise.resolve({ ...found.groups }) })
  }
  throw new Error(`no route for ${address}`)
}

const attribute = (tag: string, name: string): string | undefined =>
  new RegExp(` ${name}="([^"]*)"`).exec(tag)?.[1].replaceAll("&amp;", "&")

/** Sends a form of this page with the values that it shows and `fields`, as a browser does with the script or without it. */
function send(address: string, html: string, name: string, fields: object, byScript: boolean): Promise<Response> {
  const [form] = html.match(/<form.*?<\/form>/gs).filter((each) => attribute(each, "data-form")?.startsWith(name))
  const inputs = form.match(/<input[^>]*type="(?:hidden|date)"[^>]*>/g) ?? []
  const choices = (form.match(/<select.*?<\/select>/g) ?? []).map((select) => [
    attribute(select, "name"),
    attribute(/<option[^>]* selected[^>]*>/.exec(select)?.[0] ?? select, "value"),
  ])
  const shown = [...inputs.map((input) => [attribute(input, "name"), attribute(input, "value") ?? ""]), ...choices]
  const body = new URLSearchParams({ ...Object.fromEntries(shown), ...fields })
  const headers = { accept: byScript ? "application/json" : "text/html" }
  return ask(attribute(form, "action") ?? address, { method: "POST", headers, body })
}

const pageAt = async (address: string): Promise<string> => (await ask(address)).text()

let addresses: Awaited<ReturnType<typeof stageLinkKits>>
beforeAll(async () => {
  addresses = await stageLinkKits()
})

test("between events a home has what its holder must do and their pages, and so has a unit's", async () => {
  const { home } = addresses
  const pathsAt = async (address: string) =>
    [...(await pageAt(address)).matchAll(new RegExp(`href="${address}(/[\\w-]+)`, "g"))]
      .map(([, path]) => path)
      .filter((path) => path !== "/look")
  expect(await pathsAt(home)).toEqual(["/replies", "/cars", "/suggestions", "/replies", "/record", "/suggestions"])
  const unit = addresses["follow-up"].split("/follow-up")[0]
  expect(await pageAt(unit)).toMatch(/请您办理.*请接收：整治河道.*有 1 件代表建议待答复.*link-tabs/s)
})

test("a deputy's record offers the year in which an item counts, also before that year", async () => {
  await db().suggestionIntake.updateMany({ where: { items: { some: {} } }, data: { year: 2098 } })
  expect(await pageAt(addresses.record)).toContain("/record?year=2098")
})

test("a form of a page that is out of date is refused with the page as it stands, and can be sent from there", async () => {
  const { neighbours: address } = addresses
  const { form, typed } = LINK_KITS.neighbours
  const { html } = await (await send(address, await pageAt(address), form, { ...typed, seen: "old" }, true)).json()
  expect(html).toMatch(/role="alert".*刚有变更.*<h1.*value="准时参加"/s)
  expect(await (await send(address, html, form, typed, true)).json()).toEqual({ location: address })
})

test.each(Object.entries(LINK_KITS))(
  "%s: the page has the script, says the reason of a refusal first, and leads on when the form is taken",
  async (name, { form, typed, wrong, reason, button }) => {
    const address = addresses[name]
    const page = await pageAt(address)
    expect(page).toMatch(/<script[^>]* data-failed="未能确认提交成功[^>]* data-rare-font=/)
    // biome-ignore lint/suspicious/noThenProperty: the name of a button
    const good = { ...typed, ...(button && { then: button }) }

    const plain = await send(address, page, form, { ...good, ...wrong }, false)
    const again = await (plain.status === 303 ? pageAt(plain.headers.get("location")) : plain.text())
    // A delegate's own forms lead back with a code, which names no limit.
    expect(again).toMatch(new RegExp(`role="alert".*${plain.status === 303 ? "填写有误" : reason}.*<h1`, "s"))

    if (["follow-up", "rating", "reply"].includes(name))
      expect(again).toMatch(new RegExp(`data-problem="[^"]*${reason}`))

    const { refused, html } = await (await send(address, again, form, { ...good, ...wrong }, true)).json()
    expect(refused ?? html).toContain(reason)

    const { location } = await (await send(address, html ?? page, form, good, true)).json()
    const next = await ask(location)
    expect([next.status, (await next.text()).includes('role="alert"')]).toEqual([200, false])
  },
)

test("an item that was sent back says why at the top, and no longer that it was saved", async () => {
  const address = addresses["follow-up"]
  await send(address, await pageAt(address), "done", { text: "已完成", reply: "河道已整治" }, true)
  const { id: itemId, supervisorId: id } = await db().followUpItem.findFirstOrThrow({ where: { title: "整治河道" } })
  const move = moveInput.parse({ itemId, kind: "sendBack", text: "缺少照片", stepId: newId() })
  accepted(await moveItem({ kind: "user", id, name: "督办", role: "ADMINISTRATOR" }, move, clock.now()))
  expect(await pageAt(`${address}&saved`)).toMatch(/^(?!.*data-result).*理由：缺少照片.*<h1/s)
  expect(await pageAt(address.split("/follow-up")[0])).toContain("已退回，请续办：整治河道")
})
