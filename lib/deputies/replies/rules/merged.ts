import { groupedBy } from "@/lib/kernel/grouped"
import type { Handling, HandlingRequest, Reply, ReplyPromise } from "../schema/handling"
import type { RequestKind } from "../schema/kinds"
import { isOpenPromise, isReplying, possibleRequests, promisesOf, stateOf, takesReply } from "./state"
import { sharedText } from "./typed-letter"

// Merged items reach a unit as one, until a deputy's rating parts their ways.

const takesFirstReply = (handling: Handling): boolean => takesReply(handling) && handling.replies.length === 0

/** Of the `merged` parts, those that get a part's new reply too, or the correction of `reply`. A second reply goes to one deputy. */
export function sharingReply(handling: Handling, merged: readonly Handling[], reply?: Reply): Handling[] {
  if (!reply) return takesFirstReply(handling) ? merged.filter(takesFirstReply) : []
  return copiesOfReply(reply, merged)
    .filter(({ copy }) => copy.result === null)
    .map((other) => other.handling)
}

/** The copies that the `merged` parts have of a first reply, rated or not. */
export const copiesOfReply = (reply: Reply, merged: readonly Handling[]): { handling: Handling; copy: Reply }[] =>
  merged.flatMap((handling) => {
    const [copy] = handling.replies
    return reply.round === 1 && reply.text !== "" && copy?.text === reply.text ? { handling, copy } : []
  })

/** Of the `merged` parts, those for which a new request is made too. */
export const sharingRequest = (kind: RequestKind, merged: readonly Handling[]): Handling[] =>
  merged.filter((handling) => possibleRequests(handling).includes(kind))

/** The same for the copies of one request. */
export const sameRequestKey = (request: Record<"kind" | "askedOn" | "decision" | "reason", string>): string =>
  `${request.kind} ${request.askedOn} ${request.decision} ${request.reason}`

/** The copies that the `merged` parts have of a request. */
export const copiesOfRequest = (
  request: HandlingRequest,
  merged: readonly Handling[],
): { handling: Handling; request: HandlingRequest }[] =>
  merged.flatMap((handling) => {
    const copy = handling.requests.find((other) => sameRequestKey(other) === sameRequestKey(request))
    return copy ? { handling, request: copy } : []
  })

/** The text that is stored for a reply which these parts share. */
export function textFor(handlings: readonly Handling[], typed: string): string {
  const deputies = handlings.flatMap(({ item }) => item.signers.map(({ name }) => name))
  return handlings.length > 1 && handlings[0]?.part !== "assisting" ? sharedText(typed, deputies) : typed
}

/** The assisting units whose opinion any of these parts lacks. */
export const opinionsMissingIn = (handlings: readonly Handling[]): string[] => [
  ...new Set(handlings.flatMap(({ missingOpinions }) => missingOpinions)),
]

/** A unit's parts as the entries of its list. */
export const asEntries = (handlings: readonly Handling[]): Handling[][] => [
  ...groupedBy(handlings, (handling) =>
    handling.replies.length > 1 || stateOf(handling) === "again"
      ? handling.id
      : `${handling.item.mergeId} ${handling.part} ${stateOf(handling) === "givingBack"}`,
  ).values(),
]

/** The same for the copies of one promise that a unit has made to merged items. */
export const samePromiseKey = (mergeId: string, unitId: string | null, text: string): string =>
  `${mergeId} ${unitId} ${text}`

/** `isLikely`: it is the copy of a promise that a second reply has replaced in the part which is reported on. */
export type OtherPromise = { readonly handling: Handling; readonly promise: ReplyPromise; readonly isLikely: boolean }

/** Among `parts`, the unit's different open promises to merged items. A new report on `promise` can be used for them too. */
export function otherPromises(handling: Handling, promise: ReplyPromise, parts: readonly Handling[]): OtherPromise[] {
  const { id, item, unitId, replies } = handling
  const replaced = replies.flatMap((reply) => (reply.promise?.isReplaced ? reply.promise.text : []))
  return parts
    .filter(
      (part) => part.id !== id && part.item.mergeId === item.mergeId && part.unitId === unitId && isReplying(part),
    )
    .flatMap((part) =>
      promisesOf(part)
        .filter((other) => isOpenPromise(other) && other.text !== promise.text)
        .map((other) => ({ handling: part, promise: other, isLikely: replaced.includes(other.text) })),
    )
}
