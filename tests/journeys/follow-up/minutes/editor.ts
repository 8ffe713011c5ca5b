import type { Page } from "playwright-core"
import { rows } from "@/tests/journeys/steps/database"

export const stored = async (meetingId: string): Promise<string[]> => {
  const found = await rows<{ blocks: { text: string }[] }>(
    `select blocks from "MinutesPart" p join "Minutes" m on m.id = p."minutesId" where m."meetingId" = $1 order by position`,
    [meetingId],
  )
  return found.flatMap(({ blocks }) => blocks.map(({ text }) => text))
}
export const PATIENT = { timeout: 20_000 }
export const editorOf = (page: Page) => page.locator("[contenteditable=true]").first()
