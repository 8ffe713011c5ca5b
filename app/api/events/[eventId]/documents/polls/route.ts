import { pollPaperAsk } from "@/lib/polls/schema/asks"
import { printPoll } from "@/lib/polls/store/papers"
import { paperRoute } from "../answer"

export const GET = paperRoute(pollPaperAsk, printPoll)
