import type { MeetingInEvent } from "@/lib/day/attendance/schema/asks"

export const pollsAddress = ({ eventId, meetingId }: MeetingInEvent): string =>
  `/events/${eventId}/attendance/${meetingId}/polls`
