import { setImmediate as letItLeave } from "node:timers/promises"

/** Small enough for a socket's buffer: the rest of a longer statement would leave only after the next was made. */
const CHUNK = 60

/** Writes many things a few at a time, and adds up what `write` returns. The next are made while the database stores the last. */
export async function inChunks<T, R>(
  all: readonly T[],
  make: (item: T) => R | R[],
  write: (made: R[]) => Promise<number>,
): Promise<number> {
  const chunkAt = (at: number): R[] => all.slice(at, at + CHUNK).flatMap(make)
  let count = 0
  let made = chunkAt(0)
  for (let at = 0; at < all.length; at += CHUNK) {
    const [written, next] = await Promise.all([write(made), letItLeave().then(() => chunkAt(at + CHUNK))])
    count += written
    made = next
  }
  return count
}
