import { createHash } from "node:crypto"
import { lapsedCalls } from "@/lib/integration/tokens/store/jobs"
import { openAnswer, sealAnswer } from "@/lib/integration/tokens/store/kept-answers"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { troubleCode } from "@/lib/platform/trouble"
import type { Answer } from "./answers"
import type { Call } from "./operation"

/**
 * Does `work` once for a key of this token, and gives every repetition its answer. The key is taken before the work begins, so
 * that a server that dies in between leaves it in use and nothing is done twice. Refusals: idempotency_key_reused when `request`
 * differs from the first, and idempotency_key_in_use.
 */
export async function once(
  { token, now }: Call,
  key: string,
  request: unknown,
  work: () => Promise<Answer>,
): Promise<Outcome<Answer>> {
  const where = { tokenId: token.id, key }
  const fingerprint = createHash("sha256").update(JSON.stringify(request)).digest("hex")
  await db().apiCall.deleteMany({ where: { ...where, ...lapsedCalls(now) } })
  const { count } = await db().apiCall.createMany({ data: { ...where, fingerprint, at: now }, skipDuplicates: true })
  if (count === 0) {
    const first = await db().apiCall.findFirst({ where })
    if (first && first.fingerprint !== fingerprint) return refuse({ code: "idempotency_key_reused" })
    const answer = openAnswer(first?.answer)
    if (!answer) return refuse({ code: "idempotency_key_in_use" })
    return accept({ ...answer, headers: { ...answer.headers, "Idempotent-Replayed": "true" } })
  }
  const answer = await work().catch(async (error: unknown) => {
    if (troubleCode(error) !== "perhaps_saved") await db().apiCall.deleteMany({ where })
    throw error
  })
  await db().apiCall.updateMany({ where, data: { answer: sealAnswer(answer) } })
  return accept(answer)
}
