import { z } from "zod"
import { BODIES, judgeQuorum, LEGAL_QUORUM } from "@/lib/day/attendance/rules/quorum"
import { pick } from "@/lib/kernel/pick"
import { wordsFor } from "@/lib/platform/messages"
import { InputError } from "./input-error"
import { flagOption, plainCommand } from "./plain-command"

const people = z
  .string()
  .regex(/^\d{1,7}$/)
  .transform(Number)

/** `huiwu quorum`: exit code 0 when the meeting may begin, 1 when not. */
export const run = plainCommand(
  "huiwu quorum --members N --present N [--rule congress|committee|presidium] [--json]",
  z.object({
    members: people.refine((members) => members > 0),
    present: people,
    rule: z.enum(BODIES).default("congress"),
    json: flagOption,
  }),
  ({ members, present, rule, json }, locale) => {
    if (present > members) throw new InputError("present_beyond", { members, present })
    const { share, source } = LEGAL_QUORUM[rule]
    const judged = judgeQuorum(share, members, present)
    console.log(
      json
        ? JSON.stringify(judged)
        : wordsFor(locale, "commands")("quorum", {
            ...pick(judged, ["needed", "missing", "majority"]),
            members,
            present,
            source,
          }),
    )
    return judged.met ? 0 : 1
  },
)
