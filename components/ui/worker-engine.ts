/** Processes requests and reports news, in a worker or on the page. */
export type Engine<Input> = { ask: (input: Input) => void; end: () => void }

/**
 * Runs work in a worker (a classic one, because older browsers have no module workers). Without workers, `inPage` runs it
 * on the page. If the worker cannot be loaded, which shows only later, the work continues on the page from the request
 * in `kept`.
 */
export function workerEngine<Input, News>(
  start: () => Worker,
  inPage: () => Engine<Input>,
  tell: (news: News) => void,
  kept: (input: Input, before: Input | null) => Input | null,
): Engine<Input> {
  try {
    const worker = start()
    let fallback: Engine<Input> | null = null
    let last: Input | null = null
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
