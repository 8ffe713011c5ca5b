import { materialPaperAsk } from "@/lib/materials/schema/asks"
import { printMaterials } from "@/lib/materials/store/print"
import { paperRoute } from "../answer"

export const GET = paperRoute(materialPaperAsk, printMaterials)
