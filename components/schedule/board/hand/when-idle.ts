/** Runs work when the browser is idle. Returns a function that cancels it. */
export function whenIdle(work: () => void): () => void {
  if (typeof window.requestIdleCallback !== "function") {
    const timer = setTimeout(work, 200)
    return () => clearTimeout(timer)
  }
  // Without the argument that the browser passes.
  const waiting = window.requestIdleCallback(() => work())
  return () => window.cancelIdleCallback(waiting)
}
