/** After failures the interval doubles, up to half a minute. */
const LONGEST = 30_000
export const pauseAfter = (every: number, failures: number): number =>
  failures === 0 ? every : Math.max(every, Math.min(LONGEST, every * 2 ** failures))

/** Whether the page is visible. Replaces the document in tests. */
export type Looked = { isVisible: () => boolean; onChange: (listener: () => void) => () => void }
const thisPage: Looked = {
  isVisible: () => document.visibilityState === "visible",
  onChange: (listener) => {
    document.addEventListener("visibilitychange", listener)
    return () => document.removeEventListener("visibilitychange", listener)
  },
}

/**
 * Calls `ask` at once and then at regular intervals while the page is visible, one call at a time. `ask` resolves to
 * false on failure. Returns a function that stops polling and aborts a pending call through its signal.
 */
export function startPolling(
  every: number,
  ask: (signal: AbortSignal) => Promise<boolean>,
  page: Looked = thisPage,
): () => void {
  const end = new AbortController()
  let timer: ReturnType<typeof setTimeout> | undefined
  let asking = false
  let failures = 0
  const turn = async () => {
    clearTimeout(timer)
    if (asking || end.signal.aborted || !page.isVisible()) return
    asking = true
    const answered = await ask(end.signal).catch(() => false)
    asking = false
    failures = answered ? 0 : failures + 1
    if (!end.signal.aborted) timer = setTimeout(turn, pauseAfter(every, failures))
  }
  const forget = page.onChange(turn)
  void turn()
  return () => {
    end.abort()
    clearTimeout(timer)
    forget()
  }
}

/** Runs `round` on each call, one at a time. Calls that come while one is waiting share it. */
export function inRounds(round: () => Promise<void>): () => Promise<void> {
  let running = Promise.resolve()
  let waiting = false
  const begin = () => {
    waiting = false
    return round()
  }
  return () => {
    if (!waiting) running = running.then(begin, begin)
    waiting = true
    return running
  }
}
