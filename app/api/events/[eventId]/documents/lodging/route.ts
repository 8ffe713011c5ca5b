import { lodgingPaperAsk } from "@/lib/lodging/schema/asks"
import { printLodging } from "@/lib/lodging/store/paper"
import { paperRoute } from "../answer"
export const GET = paperRoute(lodgingPaperAsk, printLodging)
