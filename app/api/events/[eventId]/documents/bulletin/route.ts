import { bulletinFileAsk } from "@/lib/minutes/schema/minutes"
import { printBulletin } from "@/lib/minutes/store/files"
import { paperRoute } from "../answer"

export const GET = paperRoute(bulletinFileAsk, printBulletin)
