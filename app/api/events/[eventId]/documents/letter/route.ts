import { letterFileInput } from "@/lib/session/letters/schema"
import { printLetter } from "@/lib/session/letters/store/files"
import { paperRoute } from "../answer"
export const GET = paperRoute(letterFileInput, printLetter)
