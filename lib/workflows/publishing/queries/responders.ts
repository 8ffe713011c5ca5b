import type { Responder } from "@/lib/core/contracts/change"
import { type ChangeKind, kindsAnsweredBy } from "@/lib/core/contracts/change-kinds"
import { ON_CHANGE } from "@/lib/workflows/nouns/answers/on-change"
import { NOUNS } from "@/lib/workflows/nouns/list"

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
