import { runAside } from "@/lib/platform/aside"
import { handbookInput } from "@/lib/workflows/handbook/schema"
import { printHandbook } from "@/lib/workflows/handbook/store/print"
import { paperRoute } from "../answer"

export const GET = paperRoute(handbookInput, runAside("lib/workflows/handbook/store/print", { printHandbook }))
