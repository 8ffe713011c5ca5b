import { membersOn } from "@/lib/core/directory/queries/bodies"
import { previewMembers } from "@/lib/core/directory/queries/import-members"
import { createBodyInput } from "@/lib/core/directory/schema/inputs"
import { createBody } from "@/lib/core/directory/store/bodies"
import { importMembers } from "@/lib/core/directory/store/import-members"
import { openQuestions } from "@/lib/core/imports/schema/preview"
import type { UserActor } from "@/lib/kernel/actor"
import { accepted, NOW } from "@/tests/store/workflows/publishing/flow"

export const sheetOf = (text: string) => ({ name: "名单.csv", bytes: Buffer.from(text) })

/** Imports a list into a body, as previewed. A question gets its last answer, which takes the list as it is written. */
export async function importInto(actor: UserActor, bodyId: string, text: string) {
  const input = { bodyId, fromDay: "", file: sheetOf(text), answers: {} }
  let preview = accepted(await previewMembers(actor, input, NOW))
  for (const { key, options } of openQuestions(preview)) input.answers[key] = options.at(-1)?.id
  if (openQuestions(preview).length > 0) preview = accepted(await previewMembers(actor, input, NOW))
  const { digest } = preview
  return accepted(await importMembers(actor, { ...input, digest }, NOW))
}

/** A standing committee with the members of a list. `member` finds one by name. */
export async function bodyWith(actor: UserActor, name: string, list: string, more: object = {}) {
  const { bodyId } = accepted(await createBody(actor, createBodyInput.parse({ name, kind: "standing", ...more })))
  await importInto(actor, bodyId, list)
  const members = await membersOn(actor, bodyId, "2027-01-05")
  const member = (wanted: string) => {
    const found = members.find((candidate) => candidate.name === wanted)
    if (!found) throw new Error(`${wanted} is no member`)
    return found
  }
  return { bodyId, member }
}
