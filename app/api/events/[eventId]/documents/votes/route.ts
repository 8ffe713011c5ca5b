import { votePaperInput } from "@/lib/day/votes/schema/paper"
import { printVoting } from "@/lib/day/votes/store/papers"
import { paperRoute } from "../answer"

export const GET = paperRoute(votePaperInput, printVoting)
