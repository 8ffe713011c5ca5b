import type { Answer, Change, Responder } from "@/lib/core/contracts/change"
import { type ChangeKind, kindsAnsweredBy, kindsOf } from "@/lib/core/contracts/change-kinds"
import type { Tx } from "@/lib/platform/db"
import { ON_CHANGE } from "@/lib/workflows/nouns/answers/on-change"
import { NOUNS } from "@/lib/workflows/nouns/list"
import type { ChangeInput } from "../schema"
import type { AnswerPart } from "../schema/lines"

export type GivenAnswer = AnswerPart & Answer

/** `kinds`: those for which its noun's row names it. */
type Declared = Responder & { readonly noun: string; readonly kinds: readonly ChangeKind[] }

/** Every responder of every noun, in the order of the list, by "<noun>.<responder>". */
export const RESPONDERS: ReadonlyMap<string, Declared> = new Map(
  NOUNS.flatMap(({ name: noun, changes = [] }) =>
    Object.entries(ON_CHANGE[noun] ?? {}).map(
      ([name, responder]) =>
        [`${noun}.${name}`, { ...responder, noun, kinds: kindsAnsweredBy(changes, name) }] as const,
    ),
  ),
)

/** The responders whose rows name any of these kinds. */
export const respondersTo = (kinds: ReadonlySet<ChangeKind>): [by: string, responder: Declared][] =>
  [...RESPONDERS].filter(([, responder]) => responder.kinds.some((kind) => kinds.has(kind)))

/** The answers of those who have something to say of a change: either those that come before the seats, or the others. */
export async function askNouns(
  change: Omit<Change, "chosen">,
  { beforeSeats, chosen }: { beforeSeats: boolean; chosen: ChangeInput["answers"] },
  tx: Tx,
): Promise<GivenAnswer[]> {
  const given: GivenAnswer[] = []
  for (const [by, responder] of respondersTo(kindsOf(change))) {
    if ((responder.beforeSeats ?? false) !== beforeSeats) continue
    const answer = await responder.answer({ ...change, chosen: (key) => chosen[`${responder.noun}:${key}`] }, tx)
    if (answer.lines.length > 0) given.push({ ...answer, by, title: responder.title() })
  }
  return given
}
