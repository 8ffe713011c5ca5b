import { attendancePaperInput } from "@/lib/day/attendance/schema/inputs"
import { printAttendance } from "@/lib/day/attendance/store/papers"
import { runAside } from "@/lib/platform/aside"
import { paperRoute } from "../answer"

export const GET = paperRoute(attendancePaperInput, runAside("lib/day/attendance/store/papers", { printAttendance }))
