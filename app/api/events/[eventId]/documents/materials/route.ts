import { materialPaperInput } from "@/lib/day/materials/schema/inputs"
import { printMaterials } from "@/lib/day/materials/store/print"
import { paperRoute } from "../answer"

export const GET = paperRoute(materialPaperInput, printMaterials)
