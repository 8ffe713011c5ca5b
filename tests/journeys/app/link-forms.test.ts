import type { Locator } from "playwright-core"
import { beforeAll, expect, test } from "vitest"
import { closeDb } from "@/lib/platform/db"
import { expectPageConsole, openPage, PHONE, useBrowser } from "@/tests/support/browser"
import { LINK_KITS, stageLinkKits } from "@/tests/support/link-kits"
import { product } from "@/tests/support/product"

useBrowser()

let addresses: Awaited<ReturnType<typeof stageLinkKits>>
beforeAll(async () => {
  process.env.DATABASE_URL = product().databaseUrl
  addresses = await stageLinkKits().finally(closeDb)
})

/** Types past a field's own limit, so that the server is the one to refuse. */
async function fill(form: Locator, fields: Readonly<Record<string, string>>): Promise<void> {
  for (const [name, value] of Object.entries(fields)) {
    const field = form.locator(`[name="${name}"]`).first()
    const type = await field.evaluate((control: HTMLInputElement) => {
      control.removeAttribute("maxlength")
      control.closest("details")?.setAttribute("open", "")
      return control.type
    })
    if (type === "radio") await form.locator(`[name="${name}"][value="${value}"]`).check()
    else if (type === "select-one") await field.selectOption(value)
    else await field.fill(value)
  }
}

test.each(Object.entries(LINK_KITS))(
  "%s: what was typed survives a lost network, a reload and a refusal, and is forgotten once it is taken",
  async (name, { form: formName, typed, wrong, reason, button }) => {
    expectPageConsole(/Failed to load resource|Failed to fetch|Service Worker registration blocked/)
    const page = await openPage({ viewport: PHONE, serviceWorkers: "block" })
    const form = page.locator(`form[data-form^="${formName}"]`).first()
    const send = () => form.locator(button ? `[value=${button}]` : "[type=submit]:not([value=preview])").click()
    const [[field, text]] = Object.entries(typed)
    const shown = () => form.locator(`[name="${field}"]`).inputValue()
    const drafts = () => page.evaluate(() => sessionStorage.length)
    await page.goto(addresses[name])

    await page.context().setOffline(true)
    await fill(form, typed)
    await send()
    await form.getByRole("alert").getByText("未能确认提交成功，填写的内容已保留").waitFor()
    expect([await shown(), await drafts()]).toEqual([text, 1])

    await page.context().setOffline(false)
    await page.reload()
    await expect.poll(shown).toBe(text)
    expect(await form.isVisible()).toBe(true)

    await fill(form, wrong)
    await send()
    await page.getByRole("alert").getByText(reason).waitFor()
    expect(await shown()).toBe(wrong[field] ?? text)

    await fill(form, typed)
    await Promise.all([page.waitForEvent("load"), send()])
    expect([await page.getByRole("alert").count(), await drafts()]).toEqual([0, 0])
  },
)
