import { db } from "@/lib/platform/db"
import { draftLetterInput, letterContent } from "@/lib/session/letters/schema"
import { draftLetter, editLetter, sendLetter, signLetter } from "@/lib/session/letters/store/letters"
import { must } from "../must"
import type { DemoOffice } from "../office"

async function paperOf(eventId: string) {
  const { id: letterId, revision, content } = await db().letter.findFirstOrThrow({ where: { eventId } })
  return { ask: { eventId, letterId, revision }, content: letterContent.parse(content) }
}

/** The clerk drafts the paper that calls a session. */
export async function draftPaper({ clerk }: DemoOffice, eventId: string): Promise<void> {
  must("paper", await draftLetter(clerk, draftLetterInput.parse({ eventId, kind: "meeting", meetingId: null })))
  const { ask, content } = await paperOf(eventId)
  const fields = { ...content, series: "云人常办", contact: "联系人：苏波，电话：10000001327" }
  must("paper", await editLetter(clerk, { ...ask, edit: "fields", fields }))
}

/** The checker signs that paper, and the clerk sends it. */
export async function issuePaper({ checker, clerk }: DemoOffice, eventId: string, now: Date): Promise<void> {
  must("signature", await signLetter(checker, (await paperOf(eventId)).ask, now))
  must("sending", await sendLetter(clerk, (await paperOf(eventId)).ask, now))
}
