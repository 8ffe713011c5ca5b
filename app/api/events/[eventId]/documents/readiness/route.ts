import { z } from "zod"
import { printReadiness } from "@/lib/workflows/readiness/store/paper"
import { paperRoute } from "../answer"

export const GET = paperRoute(z.object({ eventId: z.string() }), printReadiness)
