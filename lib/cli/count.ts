import { z } from "zod"
import { countBallots, faultRefusal } from "@/lib/day/votes/rules/count"
import { seatSentences, votesSentence } from "@/lib/day/votes/rules/sentences"
import { ballotCount } from "@/lib/day/votes/schema/count"
import { messageOfData } from "@/lib/kernel/sentence"
import { wordsFor } from "@/lib/platform/messages"
import { readJson } from "./files/json"
import { flagOption, plainCommand } from "./plain-command"

/** `huiwu count`: exit code 0 when all adds up and all seats are filled, 1 otherwise. */
export const run = plainCommand(
  "huiwu count BALLOTS.json [--json]",
  z.object({ words: z.tuple([z.string()]), json: flagOption }),
  ({ words: [file], json }, locale) => {
    const { posts, faults } = countBallots(readJson(file, ballotCount, locale))
    const t = wordsFor(locale, "votes")
    const lines =
      faults.length > 0
        ? faults.map(faultRefusal).map((refusal) => messageOfData(wordsFor(locale, "refusals"), refusal.code, refusal))
        : posts.flatMap((result) => [votesSentence(result, { t, locale }), ...seatSentences(result, { t, locale })])
    console.log(json ? JSON.stringify({ posts, faults }) : lines.join("\n"))
    return faults.length > 0 || posts.some(({ open }) => open > 0) ? 1 : 0
  },
)
