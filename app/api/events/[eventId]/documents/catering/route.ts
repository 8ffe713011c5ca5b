import { cateringInput } from "@/lib/session/documents/schema/catering"
import { printCateringList } from "@/lib/session/documents/store/catering"
import { paperRoute } from "../answer"

export const GET = paperRoute(cateringInput, printCateringList)
