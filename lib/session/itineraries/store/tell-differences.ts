import type { Writing } from "@/lib/core/contracts/change"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { actorId } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { newId } from "@/lib/platform/new-id"
import { type Arranged, differencesToTell, withComparisons } from "../queries/arrangements"
import { differenceMessage } from "../queries/difference-message"
import { latestPublished } from "../queries/versions"

/** `result`: that of the work. `ids`: the participations that were told. `toCall`: the names of those whom no message reaches. */
export type DifferencesTold<T> = { readonly result: T; readonly ids: string[]; readonly toCall: string[] }

/**
 * Runs `work`, and gives one message to each person for whom it has changed what the noun arranges. Nobody is told before the first
 * version. The event is locked.
 */
export async function withDifferencesTold<T>(
  { tx, actor, event, now }: Writing,
  arranged: Arranged,
  work: () => Promise<Outcome<T>>,
): Promise<Outcome<DifferencesTold<T>>> {
  const { noun, read } = arranged
  const plan = (await latestPublished(tx, event.id))?.snapshot
  const reading = plan && { tx, event, plan, now }
  const before = reading && (await read(reading))
  const done = await work()
  if (!done.ok) return done
  const differences =
    reading && before ? withComparisons(arranged, await differencesToTell(reading, before, await read(reading))) : null
  if (!differences?.size) return accept({ result: done.value, ids: [], toCall: [] })
  const { words, heard } = differenceMessage(noun, event.zone, differences)
  const ids = [...differences.keys()]
  const telling = { key: `${noun}:${newId()}`, to: ids, words, heard, madeBy: [actorId(actor)] }
  const { toCall } = await tellPeople(tx, event, telling, now)
  return accept({ result: done.value, ids, toCall })
}
