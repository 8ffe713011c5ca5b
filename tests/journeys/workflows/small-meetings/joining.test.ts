import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { rows } from "@/tests/journeys/steps/database"
import { IN_LONDON, useEnglishDemo } from "@/tests/journeys/steps/english-demo"
import { lookAt, pressButton, seeText } from "@/tests/journeys/steps/look"
import { signedIn } from "@/tests/journeys/steps/sign-in"

useEnglishDemo()

const invitation = (name) => readFileSync(`tests/fixtures/invitations/${name}.txt`, "utf8")

const paste = (field, text, html = "") =>
  field.evaluate(
    (element, copied) => {
      const clipboardData = new DataTransfer()
      clipboardData.setData("text/plain", copied.text)
      clipboardData.setData("text/html", copied.html)
      element.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }))
    },
    { text, html },
  )

test("a pasted invitation fills the joining details, also from the remarks, and the notice has them", async () => {
  const page = await signedIn("organiser", "/meetings/new?day=2027-03-16&from=09:00&to=10:00", IN_LONDON)
  const link = page.getByLabel("Link to join online")
  const passcode = page.getByRole("textbox", { name: "Passcode" })
  await page.getByLabel("Title").fill("Grants call")
  await page.getByLabel("Paste names").fill("Tom Reyes")

  await paste(link, "Join at https://video.example.org/a or ask at https://help.example.org")
  await page.getByRole("radio", { name: "https://video.example.org/a" }).press("Space")
  expect(await link.inputValue()).toBe("https://video.example.org/a")
  // A copy from a mail has its links only in the HTML.
  await paste(
    link,
    "Join the meeting now\nPasscode: Lm4vK9",
    '<a href="https://teams.microsoft.com/meet/352880">Join</a>',
  )
  expect([await link.inputValue(), await passcode.inputValue()]).toEqual([
    "https://teams.microsoft.com/meet/352880",
    "Lm4vK9",
  ])
  await page.getByText("Agenda, contact and task owners").click()
  await paste(page.getByLabel("Remarks"), invitation("zoom-17-numbers"))
  await seeText(page, "the joining details were moved")
  expect([await passcode.inputValue(), await page.getByLabel("Remarks").inputValue()]).toEqual([
    "602417",
    expect.not.stringContaining("602417"),
  ])
  await page.getByLabel("Remarks").fill("")
  await passcode.fill("Roof88")
  await seeText(page, "Paste the new invitation")
  await passcode.fill("602417")
  expect(await page.getByLabel("By phone").inputValue()).toContain("*602417#")

  await page.getByLabel("Meeting ID").fill("777 1234 5678")
  await seeText(page, "The link now leads to this meeting ID too")
  expect(await link.inputValue()).toBe("https://us02web.zoom.us/j/77712345678")
  await paste(link, "https://video.example.org/b")
  await seeText(page, "Removed with the former details: Meeting ID · Passcode · By phone")
  await paste(link, "#腾讯会议：583-204-111\n会议密码：2468")
  await paste(link, "https://meeting.tencent.com/dm/Ab3XyZ9kLmNo")
  expect(await passcode.inputValue()).toBe("2468")

  await paste(link, `The passcode should be 448812\n\n${invitation("zoom-17-numbers")}`)
  await seeText(page, "Passcode 602417 (as in the invitation)")
  await lookAt(page, "joining-correction")
  await page.getByRole("radio", { name: "Passcode 448812" }).press("Space")
  expect([await link.inputValue(), await passcode.inputValue()]).toEqual([
    "https://us02web.zoom.us/j/84105527396",
    "448812",
  ])

  await paste(link, "密码448812不对，应该是8642")
  await page.getByRole("button", { name: "Create the meeting" }).press("Enter")
  expect(await page.locator("input[type=radio]:focus:invalid").count()).toBe(1)
  expect(await passcode.inputValue()).toBe("448812")
  await page.getByRole("radio", { name: "Passcode 8642" }).press("Space")
  expect([await link.inputValue(), await passcode.inputValue()]).toEqual([
    "https://us02web.zoom.us/j/84105527396",
    "8642",
  ])

  await paste(link, invitation("teams-with-dial-in"))
  await seeText(page, "Taken from the invitation: Link to join online · Meeting ID · Passcode · By phone")
  await lookAt(page, "joining-form")
  await page.getByRole("button", { name: "Create the meeting" }).press("Enter")
  await pressButton(page, /^Send the notice/)
  await seeText(page, "Passcode: Hq7tR2")
  const [{ note, joinUrl }] = await rows(`select note, "joinUrl" from "Meeting" where title = 'Grants call'`)
  expect([note, joinUrl]).toEqual(["", expect.stringContaining("/l/meetup-join/")])
}, 180_000)
