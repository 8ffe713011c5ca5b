// What the product tells the office to mend: its findings, and the lines on Today.

import { eventFor } from "@/lib/core/events/queries/access"
import { blocksPublishing } from "@/lib/kernel/severity"
import { clock } from "@/lib/platform/clock"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { findingWords } from "@/lib/workflows/readiness/queries/words"
import type { Users } from "./office"

/** `text` has the sentence, and the ids of those whom it only counts. */
export type Line = { readonly code: string; readonly text: string; readonly meetingIds: readonly string[] }

export async function findingsOf({ organiser }: Users, eventId: string): Promise<(Line & { blocks: boolean })[]> {
  const { event } = await eventFor(organiser, eventId)
  const words = findingWords("zh-CN", event.zone)
  return (await findingStream(event)).findings
    .filter(({ waived }) => !waived)
    .map((finding) => ({
      code: finding.code,
      text: `${words.finding(finding)} ${finding.members?.each ?? ""}`,
      meetingIds: finding.meetingIds,
      blocks: blocksPublishing(finding),
    }))
}

export const linesOfToday = async ({ organiser }: Users): Promise<Line[]> =>
  (await waitingFor(organiser, clock.now())).map(({ code, sentence, detail }) => ({
    code,
    text: `${sentence} ${detail}`,
    meetingIds: [],
  }))
