import { z } from "zod"
import { frozenFormat, type Newest } from "@/lib/kernel/frozen"

const tallyV1 = z.object({
  /** 应到, 实到, 请假, 缺席 (or 未到), 迟到, 中途离场, 场内. */
  due: z.number(),
  came: z.number(),
  excused: z.number(),
  missing: z.number(),
  late: z.number(),
  out: z.number(),
  inside: z.number(),
})
export type HeadTally = z.output<typeof tallyV1>

/** HeadCount.figures. People are participation ids of its published version. */
export const headCountFormat = frozenFormat(
  z.object({
    purpose: z.enum(["opening", "vote"]),
    tally: tallyV1,
    quorum: z
      .object({
        body: z.enum(["congress", "committee", "presidium"]),
        share: z.enum(["moreThanHalf", "twoThirds", "threeQuarters", "fourFifths"]),
        source: z.string(),
      })
      .nullable(),
    groups: z.array(z.object({ name: z.string(), tally: tallyV1 })),
    excused: z.array(z.string()),
    missing: z.array(z.string()),
    out: z.array(z.string()),
  }),
)
export type HeadFigures = Newest<typeof headCountFormat>
