import type { UserActor } from "@/lib/kernel/actor"
import { textIn } from "@/lib/kernel/worded"
import { asEdit } from "@/lib/platform/editing"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { turnStep } from "../row-steps"

/** Undoes an import as its page does, and returns the records that the user was told would stay. */
export async function undoImport(actor: UserActor, step: Parameters<typeof turnStep>[1]): Promise<string[]> {
  const press = (agreed?: string) => asEdit({ revision: null, own: [], agreed }, () => turnStep(actor, step))
  const { digest, parts } = (await press()).question.consequences
  accepted(await press(digest))
  return parts.slice(1).flatMap(({ lines }) => lines.map((line) => textIn(line, "zh-CN")))
}
