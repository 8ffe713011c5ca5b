import type { Noun } from "@/lib/core/contracts/noun"
import { attendanceChecks } from "./checks"
import { attendanceFacts } from "./facts"
import { attendanceTables } from "./tables"

export const attendance = {
  name: "attendance",
  tables: attendanceTables,
  checks: [attendanceChecks],
  facts: attendanceFacts,
  checkOrder: 100,
  mendPages: {
    attendance: { path: ({ meetingId }) => `attendance/${meetingId}` },
    badges: { path: () => "attendance/devices" },
  },
} satisfies Noun
