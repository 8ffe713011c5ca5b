import { letterFileAsk } from "@/lib/letters/schema"
import { printLetter } from "@/lib/letters/store/files"
import { paperRoute } from "../answer"
export const GET = paperRoute(letterFileAsk, printLetter)
