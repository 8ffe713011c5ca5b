/** The address of a paper that a noun makes of an event. */
export const paperAddress = (
  eventId: string,
  noun: "handbook" | "attendance" | "votes" | "polls" | "absences" | "tasks" | "shifts" | "readiness" | "event-file",
  input: Record<string, string>,
): string => `/api/events/${eventId}/documents/${noun}?${new URLSearchParams(input)}`
