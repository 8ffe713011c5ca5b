import { expect, test } from "vitest"
import { rows } from "@/tests/journeys/steps/database"
import { IN_LONDON, useEnglishDemo } from "@/tests/journeys/steps/english-demo"
import { lookAt, pressButton, seeText } from "@/tests/journeys/steps/look"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { PHONE } from "@/tests/support/browser"

useEnglishDemo()

async function formFor(title, day) {
  const [{ id }] = await rows(`select id from "Room" where name = 'Library'`)
  const page = await signedIn("organiser", `/meetings/new?room=${id}&day=${day}&from=09:00&to=10:00`, IN_LONDON)
  await page.getByLabel("Title").fill(title)
  return page
}

const datesOf = async (title) =>
  (
    await rows(
      `select to_char("startsAt" at time zone 'Europe/London', 'MM-DD HH24:MI') as at from "Meeting" where title = $1 and "cancelledAt" is null order by 1`,
      [title],
    )
  ).map(({ at }) => at)

test("a weekly meeting skips a date, is sent once, and is moved from a phone", async () => {
  const page = await formFor("Team meeting", "2027-03-15")
  await page.getByLabel("Paste names").fill("Tom Reyes\nPriya Nair")
  await page.getByRole("combobox", { name: "Repeats" }).selectOption("week")
  await page.getByLabel("Times").fill("4")
  await seeText(page, /^4 times/)
  await page
    .getByRole("row", { name: /29 Mar/ })
    .getByRole("combobox")
    .selectOption("skip")
  await lookAt(page, "series-form")
  await page.getByRole("button", { name: "Create the meeting" }).press("Enter")
  await pressButton(page, /^Send the notice/)
  await seeText(page, "Repeats every week on Mon")
  await lookAt(page, "series-page")
  expect(await datesOf("Team meeting")).toEqual(["03-15 09:00", "03-22 09:00", "04-05 09:00"])

  await page.setViewportSize(PHONE)
  await page.getByRole("link", { name: /22 Mar/ }).click()
  await seeText(page, /22 Mar 09:00–10:00 ·/)
  await page.getByRole("link", { name: "Edit", exact: true }).click()
  await page.getByLabel("This and the following").check()
  await page.getByLabel("Starts").fill("11:00")
  await page.getByLabel("Ends", { exact: true }).first().fill("12:00")
  await page.getByRole("row", { name: /5 Apr.*11:00/ }).waitFor()
  await lookAt(page, "series-edit-phone")
  await pressButton(page, "Review and notify")
  await page
    .getByRole("dialog")
    .getByRole("button", { name: /2 people/ })
    .click()
  await seeText(page, /22 Mar 11:00–12:00 ·/)
  expect(await datesOf("Team meeting")).toEqual(["03-15 09:00", "03-22 11:00", "04-05 11:00"])
}, 180_000)

test("without people the same form only books the room", async () => {
  const page = await formFor("Reading group", "2027-03-16")
  await pressButton(page, "Book the room")
  await page.waitForURL(/\/rooms\?/)
  expect(await rows(`select title from "Booking"`)).toEqual([{ title: "Reading group" }])
  expect(await datesOf("Reading group")).toEqual([])
})
