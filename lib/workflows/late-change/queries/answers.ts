import type { Answer, Change, Responder } from "@/lib/core/contracts/change"
import type { Tx } from "@/lib/platform/db"
import { ON_CHANGE } from "@/lib/workflows/nouns/answers/on-change"
import type { ChangeInput } from "../schema"
import type { AnswerPart } from "../schema/lines"

export type GivenAnswer = AnswerPart & Answer

/** Every responder of every noun, in the order of the list, by "<noun>.<responder>". */
export const RESPONDERS: ReadonlyMap<string, Responder & { readonly noun: string }> = new Map(
  Object.entries(ON_CHANGE).flatMap(([noun, all]) =>
    Object.entries(all).map(([name, responder]) => [`${noun}.${name}`, { ...responder, noun }] as const),
  ),
)

/** The answers of those who have something to say of a change: either those that come before the seats, or the others. */
export async function askNouns(
  change: Omit<Change, "chosen">,
  { beforeSeats, chosen }: { beforeSeats: boolean; chosen: ChangeInput["answers"] },
  tx: Tx,
): Promise<GivenAnswer[]> {
  const given: GivenAnswer[] = []
  for (const [by, responder] of RESPONDERS) {
    if ((responder.beforeSeats ?? false) !== beforeSeats) continue
    const answer = await responder.answer({ ...change, chosen: (key) => chosen[`${responder.noun}:${key}`] }, tx)
    if (answer.lines.length > 0) given.push({ ...answer, by, title: responder.title() })
  }
  return given
}
