import { z } from "zod"
import { seal, unseal } from "@/lib/platform/sealed"

/** Answers may hold phones or the secret of a webhook. */
const SEALED_AS = "api-answer"
const keptAnswer = z.object({ status: z.int(), body: z.string(), headers: z.record(z.string(), z.string()).optional() })
type KeptAnswer = z.output<typeof keptAnswer>

/** An answer as `ApiCall` keeps it for a repeated request. */
export const sealAnswer = (answer: KeptAnswer): string => seal(JSON.stringify(answer), SEALED_AS)

/** Null while the request is being answered, and when the installation's secret has changed. */
export function openAnswer(sealed: string | null | undefined): KeptAnswer | null {
  const text = sealed && unseal(sealed, SEALED_AS)
  return text ? keptAnswer.parse(JSON.parse(text)) : null
}
