import { z } from "zod"
import type { Named } from "@/lib/core/contracts/change"
import { mentions, type NamedRole, withName } from "./named-roles"

/** Whether the scope named the first holder, and the words of the role as they were. */
export const firstHolder = z
  .object({
    inScope: z.boolean(),
    moderator: z.boolean().optional(),
    byOffice: z.boolean().optional(),
    texts: z.array(z.string()),
  })
  .default({ inScope: true, texts: [] })

export function placeOfRole(key: string): { role: NamedRole; meetingId: string } {
  const [role, meetingId = ""] = key.split(" ")
  return { role: role === "CHAIR" ? role : "SPEAK", meetingId }
}

/** The words of a role with the name and post of `to` in place of those of `from`. `was`: on the way back, the words as they were. */
export function handedOn(
  text: string,
  { from, to, was }: { from: Named; to: Named; was: string | undefined },
  people: readonly (Named & { readonly post: string })[],
): string {
  if (!mentions(text, from.name, people)) return text
  if (was !== undefined && mentions(was, to.name, people)) return was
  if (was === text) return text
  const postOf = (id: string): string => people.find((person) => person.id === id)?.post ?? ""
  const renamed = withName(text, from.name, to.name, people)
  return postOf(from.id) === "" ? renamed : renamed.replace(postOf(from.id), () => postOf(to.id)).trim()
}

/** What a late change keeps of the sessions that it has cancelled for want of a speaker: their ids. */
export const keptCancellations = z.array(z.string()).catch([])
