import { bulletinFileInput } from "@/lib/follow-up/minutes/schema/minutes"
import { printBulletin } from "@/lib/follow-up/minutes/store/files"
import { paperRoute } from "../answer"

export const GET = paperRoute(bulletinFileInput, printBulletin)
