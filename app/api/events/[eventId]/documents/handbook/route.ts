import { runAside } from "@/lib/platform/aside"
import { handbookAsk } from "@/lib/workflows/handbook/schema"
import { printHandbook } from "@/lib/workflows/handbook/store/print"
import { paperRoute } from "../answer"

export const GET = paperRoute(handbookAsk, runAside("lib/workflows/handbook/store/print", { printHandbook }))
