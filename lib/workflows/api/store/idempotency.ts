import { createHash } from "node:crypto"
import { z } from "zod"
import { lapsedCalls } from "@/lib/integration/tokens/store/jobs"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db, type Tx } from "@/lib/platform/db"
import { seal, unseal } from "@/lib/platform/sealed"
import { troubleCode } from "@/lib/platform/trouble"
import type { Answer } from "./answers"
import type { Call } from "./operation"

/** Answers may hold phones or the secret of a webhook. */
const SEALED_AS = "api-answer"
const keptAnswer = z.object({ status: z.int(), body: z.string(), headers: z.record(z.string(), z.string()).optional() })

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
    const text = first?.answer && unseal(first.answer, SEALED_AS)
    if (!text) return refuse({ code: "idempotency_key_in_use" })
    const answer = keptAnswer.parse(JSON.parse(text))
    return accept({ ...answer, headers: { ...answer.headers, "Idempotent-Replayed": "true" } })
  }
  const answer = await work().catch(async (error: unknown) => {
    if (troubleCode(error) !== "perhaps_saved") await db().apiCall.deleteMany({ where })
    throw error
  })
  await db().apiCall.updateMany({ where, data: { answer: seal(JSON.stringify(answer), SEALED_AS) } })
  return accept(answer)
}

/** Rewrites the bodies of all kept answers. `change` returns the same value for one that stays. */
export async function rewriteAnswers(tx: Tx, change: (body: unknown) => unknown): Promise<void> {
  for (const { tokenId, key, answer: sealed } of await tx.apiCall.findMany({ where: { answer: { not: null } } })) {
    const text = sealed && unseal(sealed, SEALED_AS)
    const answer = text ? keptAnswer.parse(JSON.parse(text)) : null
    if (!answer?.body) continue
    const body: unknown = JSON.parse(answer.body)
    const changed = change(body)
    if (changed === body) continue
    const data = { answer: seal(JSON.stringify({ ...answer, body: JSON.stringify(changed) }), SEALED_AS) }
    await tx.apiCall.updateMany({ where: { tokenId, key }, data })
  }
}
