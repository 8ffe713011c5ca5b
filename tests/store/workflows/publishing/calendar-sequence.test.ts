import { afterEach, describe, expect, test, vi } from "vitest"
import { freshDatabase } from "@/tests/support/database"
import { answerAll } from "./inbox"
import { ONLINE_KINDS, onlineMeeting } from "./online-meetings"

freshDatabase({ forEachTest: true })
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

const CHANGES = [
  ["joinPasscode", "second-code"],
  ["joinNumber", "333 444"],
  ["joinDialIn", "+44 20 7946 0000"],
  ["joinUrl", "https://video.example.org/second"],
]

describe.each(ONLINE_KINDS)("%s", (kind) => {
  test("each new joining detail replaces the entry in the mailed calendar and in the feed", async () => {
    const { change, receive, calendar, feedEntry } = await onlineMeeting(kind)
    for (const [field, value] of CHANGES) {
      const before = await feedEntry()
      await change({ [field]: value })
      await receive()
      expect(calendar()).toContain(value)
      const after = await feedEntry()
      expect(after.text).toContain(value)
      expect(after.sequence).toBeGreaterThan(before.sequence)
    }
  })

  test("the feed's entry gets a higher sequence with new words also after a no", async () => {
    const { change, feedEntry } = await onlineMeeting(kind)
    await answerAll("Ann", "LEAVE")
    const before = await feedEntry()
    await change({ joinPasscode: "second-code" })
    const after = await feedEntry()
    expect(after.text).not.toBe(before.text)
    expect(after.sequence).toBeGreaterThan(before.sequence)
  })
})
