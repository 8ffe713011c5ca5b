import type { MeetingPlan } from "@/lib/core/meetings/schema"

/** A meeting whose guests are shown to their seats. `from`: minutes since the epoch. */
export type AtTheDoor = {
  readonly meetingId: string
  readonly title: string
  readonly from: number
  readonly room: string
}

const SHOWN = 6

/** The next meetings with seats, for those who keep the doors; one that has begun stays until it ends. */
export const atTheDoor = (
  meetings: readonly MeetingPlan[],
  seated: ReadonlySet<string>,
  roomName: (roomId: string | null) => string,
  now: number,
): AtTheDoor[] =>
  meetings
    .flatMap(({ id: meetingId, title, from, to, roomId, cancelled }) =>
      from === null || to === null || to <= now || cancelled || !seated.has(meetingId)
        ? []
        : [{ meetingId, title, from, room: roomName(roomId) }],
    )
    .sort((a, b) => a.from - b.from)
    .slice(0, SHOWN)
