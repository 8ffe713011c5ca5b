import { pollPaperInput } from "@/lib/deputies/polls/schema/inputs"
import { printPoll } from "@/lib/deputies/polls/store/papers"
import { paperRoute } from "../answer"

export const GET = paperRoute(pollPaperInput, printPoll)
