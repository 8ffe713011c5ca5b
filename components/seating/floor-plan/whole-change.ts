import type { Outcome } from "@/lib/kernel/outcome"
import type { Floor } from "./use-floor"

/** Runs an action after which the page is read again, so that its change counts as the user's own and is the next to be undone. */
export type WholeChange = (run: () => Promise<Outcome<unknown> | null>) => void

export const wholeChange =
  ({ steps }: Pick<Floor, "steps">): WholeChange =>
  async (run) => {
    steps.expect(true)
    if (!(await run())?.ok) steps.expect(false)
  }
