import { newNonce } from "@/components/ui/live/nonce"
import { Observed } from "@/components/ui/live/observed"
import { inRounds } from "@/components/ui/live/polling"
import { withPresses } from "@/lib/day/run-sheet/rules/run"
import type { LiveNews, RunPress } from "@/lib/day/run-sheet/schema"
import { MOST_PRESSES } from "@/lib/day/run-sheet/schema/choices"
import type { ClockAnchor, ClockReading } from "@/lib/kernel/device-clock"
import { advanceClock } from "@/lib/kernel/device-clock"
import type { Refusal } from "@/lib/kernel/outcome"
export type FirstNews = LiveNews & Required<Pick<LiveNews, "sheet" | "marks">>

/** What a run needs of its device. `send` posts when it has a body. */
export type RunDevice = {
  readonly send: (
    search: string,
    body?: { presses: readonly RunPress[] },
  ) => Promise<{ status: number; value: LiveNews | Refusal | null }>
  readonly read: () => ClockReading
  readonly keep: (pending: readonly RunPress[]) => void
}

type State = FirstNews & { readonly pending: readonly RunPress[]; readonly refused: Refusal | null }

/** A meeting on one device: what the server has said, and the presses that it has not confirmed yet. */
export class LiveRun extends Observed<State> {
  private anchor: ClockAnchor

  constructor(
    first: FirstNews,
    private readonly device: RunDevice,
  ) {
    super({ ...first, pending: [], refused: null })
    this.anchor = { ...device.read(), server: first.now }
  }

  /** By the server's clock, whatever the device's says. */
  now = (): number => advanceClock(this.anchor, this.device.read()).server

  marks = (): RunPress[] => withPresses(this.state.sheet.steps, this.state.marks, this.state.pending)

  /** Takes up presses, also those that a closed page has left. They count here at once. */
  queue(presses: readonly RunPress[]): void {
    this.set({ pending: [...this.state.pending, ...presses], refused: null })
    this.device.keep(this.state.pending)
    void this.sync()
  }

  press = (kind: RunPress["kind"], stepId: string, minutes = 0): void =>
    this.queue([
      { kind, stepId, minutes, nonce: newNonce(), at: Math.max(this.now(), ...this.marks().map(({ at }) => at)) },
    ])

  /** Sends what waits and fetches what is new. Presses stay until the server has taken or refused them. */
  sync = inRounds(async () => {
    const { stamp, turn, pending } = this.state
    const presses = pending.slice(0, MOST_PRESSES)
    const answer = await this.device
      .send(`?stamp=${stamp}&turn=${turn}`, presses.length > 0 ? { presses } : undefined)
      .catch(() => null)
    if (answer?.status === 401) this.set({ refused: { code: "not_signed_in" } })
    if (!answer?.value || answer.status >= 500) return
    const { value } = answer
    const left = this.state.pending.slice(presses.length)
    if (presses.length > 0) this.device.keep(left)
    if ("code" in value) return this.set({ pending: left, refused: value })
    this.anchor = { ...this.device.read(), server: value.now }
    const { sheet, marks, refused } = this.state
    this.set({
      ...value,
      pending: left,
      sheet: value.sheet ?? sheet,
      marks: value.marks ?? marks,
      refused: refused?.code === "not_signed_in" ? null : refused,
    })
  })
}
