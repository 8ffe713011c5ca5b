import type { Locator } from "playwright-core"
import { rows } from "./database"

const FRAME = "xpath=ancestor::*[@data-picker]"
/** More than a picker offers at once. */
const MOST_OPTIONS = 60

/** Goes to an option with the arrows and takes it with Enter. */
async function take(field: Locator, option: Locator): Promise<void> {
  await option.waitFor()
  for (let pressed = 0; (await option.getAttribute("aria-selected")) !== "true"; pressed++) {
    if (pressed > MOST_OPTIONS) throw new Error("the arrows do not reach the option")
    await field.press("ArrowDown")
  }
  await field.press("Enter")
}

const optionsOf = (field: Locator): Locator => field.locator(FRAME).locator("[role=option][data-key]")

/** Types into a picker and takes the first option, or the first that has these words. Without a query it opens the whole list. */
export async function pick(field: Locator, query = "", hasText: string | RegExp = ""): Promise<void> {
  await (query === "" ? field.press("ArrowDown") : field.fill(query))
  await take(field, optionsOf(field).filter({ hasText }).first())
}

/** Gives a field with a `name` the value that its form is to send. For a picker that is a participation's id or a name, known or new. */
export async function fillField(named: Locator, value: string): Promise<void> {
  const kind = await named.evaluate((element) => (element.closest("[data-picker]") ? "PICKER" : element.tagName))
  const fold = named.locator("xpath=ancestor::details[@data-more-fields and not(@open)]/summary")
  if ((await fold.count()) > 0) await fold.press("Enter")
  if (kind === "SELECT") return void (await named.selectOption(value))
  // A day or a time is typed into the field before the one that is sent.
  const typed =
    (await named.getAttribute("type")) === "hidden" ? named.locator("xpath=preceding-sibling::input") : named
  if (kind !== "PICKER") return typed.fill(value)
  const [person] = await rows<{ name: string }>(
    `select name from "Person" q join "Participation" p on p."personId" = q.id where p.id = $1`,
    [value],
  )
  const frame = named.locator(FRAME)
  const field = frame.getByRole("combobox")
  await field.fill(person?.name ?? value)
  await take(field, frame.locator(`[data-key="${value}"], [data-key="new ${value}"]`))
}
