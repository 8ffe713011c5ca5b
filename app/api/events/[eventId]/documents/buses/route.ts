import { busPaperAsk } from "@/lib/buses/schema/asks"
import { printBuses } from "@/lib/buses/store/paper"
import { paperRoute } from "../answer"

export const GET = paperRoute(busPaperAsk, printBuses)
