import { lodgingPaperAsk } from "@/lib/logistics/lodging/schema/asks"
import { printLodging } from "@/lib/logistics/lodging/store/paper"
import { paperRoute } from "../answer"
export const GET = paperRoute(lodgingPaperAsk, printLodging)
