/** Processes requests and reports news, in a worker or on the page. */
export type Engine<Ask> = { ask: (input: Ask) => void; end: () => void }

/**
 * Runs work in a worker (a classic one, because older browsers have no module workers). Without workers, `inPage` runs it
 * on the page. If the worker cannot be loaded, which shows only later, the work continues on the page from the request
 * in `kept`.
 */
export function workerEngine<Ask, News>(
  start: () => Worker,
  inPage: () => Engine<Ask>,
  tell: (news: News) => void,
  kept: (input: Ask, before: Ask | null) => Ask | null,
): Engine<Ask> {
  try {
    const worker = start()
    let fallback: Engine<Ask> | null = null
    let last: Ask | null = null
    worker.onmessage = (event: MessageEvent<News>) => tell(event.data)
    worker.onerror = () => {
      worker.terminate()
      fallback ??= inPage()
      if (last) fallback.ask(last)
    }
    return {
      ask: (input) => {
        last = kept(input, last)
        if (fallback) fallback.ask(input)
        else worker.postMessage(input)
      },
      end: () => {
        worker.terminate()
        fallback?.end()
      },
    }
  } catch {
    return inPage()
  }
}
