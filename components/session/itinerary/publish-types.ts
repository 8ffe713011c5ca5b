import type { z } from "zod"
import type { Outcome } from "@/lib/kernel/outcome"
import type { proposeInput, publishInput, returnInput, versionInput } from "@/lib/session/itineraries/schema"

type Action<S extends z.ZodType, T = unknown> = (fields: z.input<S>) => Promise<Outcome<T>>

export type PublishActions = {
  propose: Action<typeof proposeInput>
  check: Action<typeof versionInput>
  giveBack: Action<typeof returnInput>
  withdraw: Action<typeof versionInput>
  publish: Action<typeof publishInput, { number: number; affected: number; mails: number }>
}
