/** A step that is being saved, or has been saved but is not yet part of the loaded page. */
export type Sent<Step, Answer> = { readonly step: Step; readonly answer: Answer | null }

export type SaveOptions<Step, Answer> = {
  /** Saves a step after the previous ones. Null: it was refused, and the user has been informed. */
  save: (step: Step) => Promise<Answer | null>
  /** True when the page already contains this answer, so that its step is no longer applied on top. */
  isRead: (answer: Answer) => boolean
}

export type SaveQueue<Step, Answer> = {
  /** Steps to apply to the server's last state, in this order. */
  get: () => readonly Sent<Step, Answer>[]
  subscribe: (listener: () => void) => () => void
  /** Shows a step at once and saves it in order. Resolves to the answer; null when it was refused. */
  make: (step: Step) => Promise<Answer | null>
  /** Runs something else in its turn. What it resolves to is shown like a saved step. */
  inTurn: (work: () => Promise<{ step: Step; answer: Answer } | null>) => Promise<void>
}

/**
 * Optimistic steps: shown at once, saved one after another. A refused step is reverted alone, and those made after it stay.
 */
export function makeSaveQueue<Step, Answer>(options: () => SaveOptions<Step, Answer>): SaveQueue<Step, Answer> {
  let sent: readonly Sent<Step, Answer>[] = []
  let last: Promise<unknown> = Promise.resolve()
  const listeners = new Set<() => void>()
  const change = (next: readonly Sent<Step, Answer>[]) => {
    sent = next
    for (const listener of listeners) listener()
  }
  const answered = (next: readonly Sent<Step, Answer>[]) => {
    const { isRead } = options()
    change(next.filter(({ answer }) => answer === null || !isRead(answer)))
  }
  return {
    get: () => sent,
    subscribe: (listener) => {
      listeners.add(listener)
      return () => void listeners.delete(listener)
    },
    make: (step) => {
      const waiting = { step, answer: null }
      change([...sent, waiting])
      const saved = last.then(async () => {
        const answer = await options().save(step)
        answered(
          sent.flatMap((pending) => (pending === waiting ? (answer === null ? [] : [{ step, answer }]) : [pending])),
        )
        return answer
      })
      last = saved
      return saved
    },
    inTurn: (work) => {
      const done = last.then(async () => {
        const made = await work()
        const later = sent.filter(({ answer }) => answer === null)
        if (made) answered([...sent.filter(({ answer }) => answer !== null), made, ...later])
      })
      last = done
      return done
    },
  }
}
