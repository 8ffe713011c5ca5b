import { lodgingPaperInput } from "@/lib/logistics/lodging/schema/inputs"
import { printLodging } from "@/lib/logistics/lodging/store/paper"
import { paperRoute } from "../answer"
export const GET = paperRoute(lodgingPaperInput, printLodging)
