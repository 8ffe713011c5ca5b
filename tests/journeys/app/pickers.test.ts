import type { Locator, Page } from "playwright-core"
import { expect, test } from "vitest"
import { PHONE, useBrowser } from "@/tests/support/browser"
import { block, blockIn, boardOf, carry, newMeeting, row } from "../steps/board"
import { sampleOpening } from "../steps/check-in"
import { sample } from "../steps/database"
import { lookAt, pressButton } from "../steps/look"
import { signedIn } from "../steps/sign-in"

useBrowser()

type Opened = { page: Page; dialog: Locator; field: Locator }

/** A dialog with a picker of deputies, several of whom are called 王伟. */
async function openElection(viewport?: typeof PHONE): Promise<Opened> {
  const { eventId, base } = await sampleOpening()
  const path = `${base}/${await sample.meetingId(eventId, "11")}/elections`
  const page = await signedIn("zuzhi", path, viewport && { viewport })
  await pressButton(page, "新建选举")
  const dialog = page.getByRole("dialog")
  return { page, dialog, field: dialog.getByRole("combobox", { name: "候选人", exact: true }) }
}

/** The place in the list of the option that a screen reader is told about, or -1. */
const highlighted = (field: Locator): Promise<number> =>
  field.evaluate((own) => {
    const list = document.getElementById(own.getAttribute("aria-controls") ?? "")
    return [...(list?.children ?? [])].findIndex(({ id }) => id === own.getAttribute("aria-activedescendant"))
  })

const chosen = (dialog: Locator, name: string): Locator => dialog.getByRole("button", { name: `移除${name}` })

async function expectKeysIgnored(field: Locator, flags: { isComposing: boolean; keyCode: number }): Promise<void> {
  const text = await field.inputValue()
  for (const key of ["ArrowDown", "Enter", "Escape"]) {
    await field.dispatchEvent("keydown", { key, ...flags })
    expect([await field.inputValue(), await highlighted(field)], key).toEqual([text, 0])
  }
}

test("the list follows pinyin that is being composed, and the input method's keys move, choose and close nothing", async () => {
  const { page, dialog, field } = await openElection()
  await field.focus()
  const input = await page.context().newCDPSession(page)
  await input.send("Input.imeSetComposition", { text: "cy", selectionStart: 2, selectionEnd: 2 })
  await dialog.getByRole("option", { name: /^崔毅/ }).waitFor()
  await expectKeysIgnored(field, { isComposing: true, keyCode: 229 })
  await expectKeysIgnored(field, { isComposing: true, keyCode: 13 })
  await input.send("Input.insertText", { text: "崔" })
  // Safari sends the last key after the composition has ended.
  await expectKeysIgnored(field, { isComposing: false, keyCode: 229 })
  await input.send("Input.insertText", { text: "毅" })
  await field.press("Enter")
  await chosen(dialog, "崔毅").waitFor()
})

test("typing moves the highlight to the first option, but not to one of two namesakes", async () => {
  const { dialog, field } = await openElection()
  await field.pressSequentially("c")
  for (const key of ["ArrowDown", "ArrowDown"]) await field.press(key)
  expect(await highlighted(field)).toBeGreaterThan(0)
  await field.pressSequentially("y")
  expect(await highlighted(field)).toBe(0)
  await field.fill("王伟")
  expect(await highlighted(field)).toBe(-1)
  await field.press("Enter")
  expect(await field.inputValue()).toBe("王伟")
  expect(await chosen(dialog, "王伟").count()).toBe(0)
})

test("the arrow opens the list and scrolls it; Escape closes the list first, and then the dialog", async () => {
  const { page, dialog, field } = await openElection()
  for (let pressed = 0; pressed < 20; pressed++) await field.press("ArrowDown")
  expect(await highlighted(field)).toBe(19)
  await expect.poll(() => dialog.getByRole("listbox").evaluate((list) => list.scrollTop)).toBeGreaterThan(0)
  await lookAt(page, "picker-list")
  await field.press("Escape")
  expect(await field.getAttribute("aria-expanded")).toBe("false")
  await field.press("Escape")
  await dialog.waitFor({ state: "detached" })
})

test("on a phone the list stays on the screen, and typing does not scroll the dialog", async () => {
  const { page, dialog } = await openElection({ ...PHONE, height: 500 })
  const field = dialog.getByRole("combobox", { name: "计票人" })
  await field.pressSequentially("苏")
  const before = await field.boundingBox()
  await field.pressSequentially("波")
  expect(await field.boundingBox()).toEqual(before)
  await page.setViewportSize(PHONE)
  await lookAt(page, "picker-phone")
  const list = await dialog.getByRole("listbox").evaluate((own) => own.getBoundingClientRect().toJSON())
  expect(Math.min(list.left, list.top, PHONE.width - list.right, PHONE.height - list.bottom)).toBeGreaterThanOrEqual(0)
  await dialog.getByRole("option", { name: /^苏波/ }).click()
  await chosen(dialog, "苏波").waitFor()
})

test("a toast stands in one live region, and its undo is reached by F6 and gives the focus back", async () => {
  const page = await boardOf("zuzhi", "2027-01-12", { viewport: { width: 1440, height: 1100 } })
  const title = "宣传组碰头会"
  await newMeeting(page, title, "2027-01-12", "第一会议室（55 座）")
  await carry(page, block(page, title), row(page, "第二会议室"))
  const words = `已移动“${title}”。`
  await page.getByText(words).waitFor()
  const origin = page.getByRole("button", { name: "新建会议" })
  await origin.press("F6")
  expect(await page.locator("[aria-live], [role=alert], [role=status]").filter({ hasText: words }).count()).toBe(1)
  for (const key of ["Tab", "Tab"]) await page.keyboard.press(key)
  expect(await page.locator(":focus").innerText()).toBe("撤销")
  await page.keyboard.press("Enter")
  await blockIn(page, "第一会议室", title).waitFor()
  await page.getByText(words).waitFor({ state: "detached" })
  await expect.poll(() => origin.evaluate((own) => own === document.activeElement)).toBe(true)
})
