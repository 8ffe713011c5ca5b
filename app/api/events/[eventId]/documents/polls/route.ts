import { pollPaperAsk } from "@/lib/deputies/polls/schema/asks"
import { printPoll } from "@/lib/deputies/polls/store/papers"
import { paperRoute } from "../answer"

export const GET = paperRoute(pollPaperAsk, printPoll)
