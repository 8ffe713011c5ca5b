import { votePaperAsk } from "@/lib/votes/schema/vote"
import { printVoting } from "@/lib/votes/store/papers"
import { paperRoute } from "../answer"

export const GET = paperRoute(votePaperAsk, printVoting)
