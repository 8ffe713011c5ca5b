import { afterEach, describe, expect, test, vi } from "vitest"
import { freshDatabase } from "@/tests/support/database"
import { answerAll } from "./inbox"
import { ONLINE_KINDS, onlineMeeting } from "./online-meetings"

freshDatabase({ forEachTest: true })
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

/** Ann has declined, and has not been told of these changes. */
async function missed(kind: (typeof ONLINE_KINDS)[number], ...changes: object[]) {
  const meeting = await onlineMeeting(kind)
  await answerAll("Ann", "LEAVE")
  await meeting.receive()
  for (const data of changes) {
    await meeting.change(data)
    expect((await meeting.receive()).join()).not.toContain("second")
  }
  return meeting
}

const having = (texts: readonly string[], part: string): string[] => texts.filter((text) => text.includes(part))

describe.each(ONLINE_KINDS)("somebody who comes after all to %s", (kind) => {
  test.each([
    ["joinPasscode", "second-code", "Passcode: second-code"],
    ["joinUrl", "https://video.example.org/second", "Join online: https://video.example.org/second"],
  ])("is mailed the new %s at once, and not again", async (field, value, line) => {
    const { receive, calendar, announce } = await missed(kind, { [field]: value })
    await answerAll("Ann", "ATTEND")
    const mails = having(await receive(), "New joining details")
    expect(mails).toEqual([expect.stringContaining(line)])
    expect(calendar()).toContain(value)
    await answerAll("Ann", "LEAVE")
    await receive()
    await answerAll("Ann", "ATTEND")
    expect(await receive()).toEqual([])
    if (kind !== "an open session") await announce()
    expect((await receive()).join()).not.toMatch(/joining details/i)
  })

  test("gets no mail if the details are those that they know", async () => {
    const { receive } = await missed(kind, { joinPasscode: "second-code" }, { joinPasscode: "first-code" })
    await answerAll("Ann", "ATTEND")
    expect(await receive()).toEqual([])
  })

  test("hears when the passcode then goes back to the first", async () => {
    const { receive, change, calendar } = await missed(kind, { joinPasscode: "second-code" })
    await answerAll("Ann", "ATTEND")
    await receive()
    await change({ joinPasscode: "first-code" })
    expect((await receive()).join()).toContain("Passcode: first-code")
    expect(calendar()).not.toContain("second-code")
  })
})

test("a passcode whose mail was still waiting at the no is mailed at the return", async () => {
  const { change, receive } = await onlineMeeting("a single meeting")
  await change({ joinPasscode: "second-code" })
  await answerAll("Ann", "LEAVE")
  await change({ note: "Bring the report" })
  expect((await receive()).join()).not.toContain("second-code")
  await answerAll("Ann", "ATTEND")
  expect(having(await receive(), "New joining details")).toEqual([expect.stringContaining("Passcode: second-code")])
})
