import type { Outcome } from "@/lib/kernel/outcome"

/** Runs an action after which the page is read again, so that its change counts as the user's own and is the next to be undone. */
export type WholeChange = (run: () => Promise<Outcome<unknown> | null>) => void

export const wholeChange =
  (onChanging: (changing: boolean) => void): WholeChange =>
  async (run) => {
    onChanging(true)
    if (!(await run())?.ok) onChanging(false)
  }
