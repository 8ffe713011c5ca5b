import { busPaperAsk } from "@/lib/logistics/buses/schema/asks"
import { printBuses } from "@/lib/logistics/buses/store/paper"
import { paperRoute } from "../answer"

export const GET = paperRoute(busPaperAsk, printBuses)
