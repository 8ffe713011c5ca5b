import { clock } from "@/lib/platform/clock"
import { listUnaddressedOwners } from "./remind"

/** Wraps a write that may give tasks to new owners. */
export const listingOwners =
  <Who, Input extends { eventId: string }, Rest extends unknown[], Result extends { ok: boolean }>(
    save: (actor: Who, input: Input, ...rest: Rest) => Promise<Result>,
  ) =>
  async (actor: Who, input: Input, ...rest: Rest): Promise<Result> => {
    const saved = await save(actor, input, ...rest)
    if (saved.ok) await listUnaddressedOwners(input.eventId, clock.now())
    return saved
  }
