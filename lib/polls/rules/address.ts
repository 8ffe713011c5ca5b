import type { MeetingInEvent } from "@/lib/attendance/schema/asks"

export const pollsAddress = ({ eventId, meetingId }: MeetingInEvent): string =>
  `/events/${eventId}/attendance/${meetingId}/polls`
