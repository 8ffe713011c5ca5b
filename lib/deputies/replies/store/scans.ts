import { isLinkHolder } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { scanOf } from "@/lib/session/letters/queries/scans"
import { changeScan, type OpenPaper } from "@/lib/session/letters/store/scans"
import { mergedParts } from "../queries/handlings"
import { copiesOfReply } from "../rules/merged"
import { replyVersion } from "../rules/scan"
import { itemText } from "../rules/words"
import type { Handling, HandlingActor, Reply } from "../schema/handling"
import type { ReplyScanInput } from "../schema/inputs"
import { type OpenHandling, onHandling } from "./open"

const paperOf = ({ words }: OpenHandling, { item }: Handling, reply: Reply): OpenPaper => ({
  signed: replyVersion(reply),
  subject: { kind: "suggestion", id: item.id, title: itemText(item, words.t) },
})

/** Once the reply is rated, the unit can only add a missing scan. */
const isSettled = async ({ tx, actor }: OpenHandling, reply: Reply): Promise<boolean> =>
  isLinkHolder(actor) && reply.result !== null && (await scanOf(replyVersion(reply), tx))?.isRecord === true

/** The letters of merged items that have the same scan as this reply, and for a new file also those that lack one. */
async function sharingScan(open: OpenHandling, reply: Reply, hasFile: boolean): Promise<OpenPaper[]> {
  const { tx } = open
  const papers: OpenPaper[] = []
  for (const { handling, copy } of copiesOfReply(reply, await mergedParts(tx, open.handling))) {
    const same = await tx.$queryRaw<unknown[]>`
      SELECT 1 FROM "Scan" own, "Scan" other
      WHERE own."replyId" = ${reply.id} AND other."replyId" = ${copy.id} AND own.bytes = other.bytes`
    const shares = same.length > 0 || (hasFile && !(await scanOf(replyVersion(copy), tx))?.isRecord)
    if (shares && !(await isSettled(open, copy))) papers.push(paperOf(open, handling, copy))
  }
  return papers
}

/**
 * The scan of a 答复函, by the desk or by its unit. It serves merged items too, unless it is `alone`. Refusals: reply_changed,
 * reply_rated, and those of `onHandling` and `changeScan`.
 */
export const scanReply = (actor: HandlingActor, input: ReplyScanInput, now: Date): Promise<Outcome<null>> =>
  changeScan(actor, input, now, (work) =>
    onHandling<null>(actor, "unit", input.assignmentId, now, async (open) => {
      const { tx, handling } = open
      const reply = handling.replies.find(({ id }) => id === input.id)
      if (!reply || handling.part === "assisting") return refuse({ code: "reply_changed" })
      if (await isSettled(open, reply)) return refuse({ code: "reply_rated" })
      const others = input.alone ? [] : await sharingScan(open, reply, Boolean(input.file))
      return work(tx, paperOf(open, handling, reply), others)
    }),
  )
