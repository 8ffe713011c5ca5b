import { z } from "zod"
import { ELECTION_PAPERS } from "./election"

export const votePaperInput = z.object({
  eventId: z.string(),
  meeting: z.string().default(""),
  paper: z.enum(["vote", ...ELECTION_PAPERS]),
  /** Of the vote or the election. */
  id: z.string().default(""),
})
