import { busPaperInput } from "@/lib/logistics/buses/schema/inputs"
import { printBuses } from "@/lib/logistics/buses/store/paper"
import { paperRoute } from "../answer"

export const GET = paperRoute(busPaperInput, printBuses)
