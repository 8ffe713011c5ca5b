import type { MeetingInEvent } from "@/lib/day/attendance/schema/inputs"

export const pollsAddress = ({ eventId, meetingId }: MeetingInEvent): string =>
  `/events/${eventId}/attendance/${meetingId}/polls`
