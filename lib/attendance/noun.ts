import type { Noun } from "@/lib/nouns/schema"
import { attendanceChecks } from "./checks"
import { attendanceFacts } from "./facts"
import { attendanceTables } from "./tables"

export const attendance = {
  name: "attendance",
  coverage: () => import("./queries/coverage"),
  meetingLines: () => import("./queries/meeting-lines"),
  tables: attendanceTables,
  personalCopy: () => import("./queries/personal-copy"),
  checks: [attendanceChecks],
  facts: attendanceFacts,
  checkOrder: 100,
  mendPages: {
    attendance: { path: ({ meetingId }) => `attendance/${meetingId}` },
    badges: { path: () => "attendance/devices" },
  },
  meetingState: () => import("./store/meeting-state"),
  onChange: () => import("./store/on-change"),
  archive: () => import("./store/archive"),
} satisfies Noun
