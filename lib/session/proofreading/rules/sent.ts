import type { CheckedText } from "../schema"

type SentNotice = {
  readonly id: string
  readonly meetingId: string | null
  readonly title: string
  readonly body: string
}

/** A notice that has gone out, as a text to compare with the plan. */
export const sentText = ({ id, meetingId, title, body }: SentNotice): CheckedText => ({
  id,
  meetingId,
  kind: "sent",
  text: `${title}\n${body}`,
})
