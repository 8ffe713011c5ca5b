import { handbookAsk } from "@/lib/handbook/schema"
import { printHandbook } from "@/lib/handbook/store/print"
import { runAside } from "@/lib/platform/aside"
import { paperRoute } from "../answer"

export const GET = paperRoute(handbookAsk, runAside("lib/handbook/store/print", { printHandbook }))
