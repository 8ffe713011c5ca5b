import { attendancePaperAsk } from "@/lib/day/attendance/schema/asks"
import { printAttendance } from "@/lib/day/attendance/store/papers"
import { runAside } from "@/lib/platform/aside"
import { paperRoute } from "../answer"

export const GET = paperRoute(attendancePaperAsk, runAside("lib/day/attendance/store/papers", { printAttendance }))
