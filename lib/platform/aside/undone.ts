/** Thrown for work that was not done: enough tasks of this user wait already, or it took too long for the server or for who asked. */
export class Undone extends Error {
  constructor(readonly refusal: { readonly code: "too_much_waiting" | "took_too_long" }) {
    super(refusal.code)
    this.name = "Undone"
  }

  /** Pages and route handlers share one queue of tasks, but each of their bundles has this class of its own. */
  static override [Symbol.hasInstance](error: unknown): error is Undone {
    return error instanceof Error && error.name === "Undone"
  }
}
