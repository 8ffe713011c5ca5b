import { materialPaperAsk } from "@/lib/day/materials/schema/asks"
import { printMaterials } from "@/lib/day/materials/store/print"
import { paperRoute } from "../answer"

export const GET = paperRoute(materialPaperAsk, printMaterials)
