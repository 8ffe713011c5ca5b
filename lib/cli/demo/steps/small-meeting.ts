import type { z } from "zod"
import { db } from "@/lib/platform/db"
import { holdInput } from "@/lib/workflows/small-meetings/schema"
import { approveMeetingNotice, sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { type HeldMeeting, holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { must } from "../must"
import type { DemoOffice } from "../office"

/** The organiser makes a small meeting and sends its notice, which may go to the checker first. The clerk has the name cards. */
export async function callMeeting(
  { organiser, clerk }: DemoOffice,
  form: z.input<typeof holdInput>,
  now: Date,
): Promise<HeldMeeting> {
  const usual = { contactName: clerk.name, contactPhone: "10000001327", owners: { NAME_CARDS: clerk.id } }
  const meeting = must(form.title, await holdMeeting(organiser, holdInput.parse({ ...usual, ...form }), now))
  must(`notice of ${form.title}`, await sendMeetingNotice(organiser, meeting, now))
  return meeting
}

export async function passNotice({ checker }: DemoOffice, eventId: string, now: Date): Promise<void> {
  const version = await db().planVersion.findFirstOrThrow({ where: { eventId, status: "PROPOSED" } })
  must("check", await approveMeetingNotice(checker, { versionId: version.id }, now))
}
