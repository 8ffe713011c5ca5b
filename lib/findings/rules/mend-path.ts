import type { Finding, MendPage } from "../schema"

const PATHS: Readonly<Record<MendPage, (meetingId: string) => string>> = {
  schedule: () => "schedule#conflicts",
  tasks: () => "tasks",
  seating: (meetingId) => `seating/${meetingId}`,
  releases: (meetingId) => `seating/${meetingId}/releases`,
  people: () => "people?need=presidium&sort=rank",
  meetings: () => "schedule",
  list: () => "people",
  settings: () => "settings",
  notices: () => "notices",
  attendance: (meetingId) => `attendance/${meetingId}`,
  rostrum: (meetingId) => `readiness?row=${meetingId}&area=seats`,
  papers: (meetingId) => (meetingId ? `print?meeting=${meetingId}` : "print"),
  runSheet: (meetingId) => `run-sheets/${meetingId}`,
  duty: () => "duty",
  incidents: () => "incidents",
  units: () => "notices/units",
  calls: () => "notices/calls",
  letters: () => "notices/letters",
  wordings: () => "readiness/wordings",
  print: (meetingId) => `print?meeting=${meetingId}`,
}

/** The path, below the event, of the page where a finding can be fixed. */
export const mendPath = ({ mendedAt, meetingIds }: Pick<Finding, "mendedAt" | "meetingIds">): string =>
  PATHS[mendedAt](meetingIds[0] ?? "")
