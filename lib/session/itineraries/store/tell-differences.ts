import type { Writing } from "@/lib/core/contracts/change"
import { loadUntold } from "@/lib/core/notices/queries/untold"
import { possibleBeliefs } from "@/lib/core/notices/rules/heard"
import { storedArrangement } from "@/lib/core/notices/schema/arrangement"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { tellPersons } from "@/lib/core/notices/store/tell-persons"
import { actorId } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { newId } from "@/lib/platform/new-id"
import { differencesToTell, type ReadablePart, type SchedulePart, withComparisons } from "../queries/arrangements"
import { differenceMessage } from "../queries/difference-message"
import { latestPublished } from "../queries/versions"
import { type Difference, differencesFromHeard, type HeardArrangement } from "../rules/arrangements"

/** `result`: that of the work. `ids`: the participations that were told. `toCall`: the names of those whom no message reaches. */
export type DifferencesTold<T> = { readonly result: T; readonly ids: string[]; readonly toCall: string[] }

/**
 * Runs `work`, and gives one message to each person for whom it has changed this part of their schedule. Nobody is told before the
 * first version of what that version's notice names. The event is locked.
 */
export async function withDifferencesTold<T>(
  { tx, actor, event, now }: Writing,
  part: ReadablePart,
  work: () => Promise<Outcome<T>>,
): Promise<Outcome<DifferencesTold<T>>> {
  const { noun, read, messageKind = noun } = part
  const plan = (await latestPublished(tx, event.id))?.snapshot
  const reading = { tx, event, plan, now }
  const before = plan || !part.isInFirstNotice ? await read(reading) : null
  const done = await work()
  if (!done.ok) return done
  const audience = part.isInFirstNotice ? reading : { ...reading, plan: undefined }
  const differences = before && withComparisons(part, await differencesToTell(audience, before, await read(reading)))
  if (!differences?.size) return accept({ result: done.value, ids: [], toCall: [] })
  const { words, heard } = differenceMessage(noun, event.zone, differences)
  const ids = [...differences.keys()]
  const telling = { key: `${messageKind}:${newId()}`, to: ids, words, heard, madeBy: [actorId(actor)] }
  const { toCall } = await tellPeople(tx, event, telling, now)
  return accept({ result: done.value, ids, toCall })
}

/**
 * Tells persons who are not on the event's list their differences, by person id. The messages belong to the office's list, for which
 * the part's `read` has to answer too. The event's clerks pass them on. Returns the names of those whom no channel reaches.
 */
export function tellUnlisted(
  { tx, actor, event, now }: Writing,
  { noun, messageKind = noun }: SchedulePart,
  differences: ReadonlyMap<string, readonly Difference[]>,
): Promise<string[]> {
  const message = {
    ...differenceMessage(noun, event.zone, differences),
    noun: messageKind,
    topic: event.shortTitle,
    personIds: [...differences.keys()],
    causeEventId: event.id,
    madeBy: [actorId(actor)],
  }
  return tellPersons(tx, message, now)
}

/** Tells somebody that all they may have heard of this part is off. Call it before they leave the list, which takes their waiting messages along. */
export async function tellLeaver(
  writing: Writing,
  part: ReadablePart,
  { id, personId }: { readonly id: string; readonly personId: string },
): Promise<void> {
  const { tx, event, now } = writing
  const present = await part.read({ tx, event, now, plan: (await latestPublished(tx, event.id))?.snapshot })
  const heard = new Map<string, HeardArrangement | null>(present.get(id)?.map((own) => [own.key, own]))
  const untold = ((await loadUntold(tx, [id], now)).get(id) ?? []).filter((row) => row.part === part.noun)
  const copied = new Set(untold.filter(({ copiedFor }) => copiedFor.length > 0).map(({ key }) => key))
  for (const [key, values] of possibleBeliefs(untold)) {
    const known = values.find(Boolean)
    if (known) heard.set(key, storedArrangement.parse(known))
    else if (!copied.has(key)) heard.delete(key)
  }
  const lost = differencesFromHeard(new Map([[personId, heard]]), new Map(), now)
  if (lost.get(personId)?.length) await tellUnlisted(writing, part, lost)
}
