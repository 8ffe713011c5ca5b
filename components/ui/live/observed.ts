/** State that lives outside of React, for `useSyncExternalStore`. */
export class Observed<State> {
  private readonly listeners = new Set<() => void>()

  constructor(public state: State) {}

  subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener)
    return () => this.listeners.delete(listener)
  }

  protected set(change: Partial<State>): void {
    this.state = { ...this.state, ...change }
    for (const listener of this.listeners) listener()
  }
}
