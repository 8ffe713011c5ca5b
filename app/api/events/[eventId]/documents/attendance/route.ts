import { attendancePaperAsk } from "@/lib/attendance/schema/asks"
import { printAttendance } from "@/lib/attendance/store/papers"
import { runAside } from "@/lib/platform/aside"
import { paperRoute } from "../answer"

export const GET = paperRoute(attendancePaperAsk, runAside("lib/attendance/store/papers", { printAttendance }))
