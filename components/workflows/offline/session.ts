import { newNonce } from "@/components/ui/live/nonce"
import { inRounds } from "@/components/ui/live/polling"
import type { ClockAnchor, ClockReading } from "@/lib/kernel/device-clock"
import { OFFLINE_BATCH, type OfflineAnswer, type OfflineInput, type Queued } from "@/lib/kernel/offline"
import type { Refusal } from "@/lib/kernel/outcome"
import { DeviceQueue, type QueueState } from "./queue"
import type { DeviceStorage } from "./storage"

type Refused<Deed> = Queued<Deed> & { readonly refusal: Refusal }

export type OfflineState<View, Deed> = QueueState<Queued<Deed>> & {
  /** What the server said last, without `pending`. Null until it has been heard once. */
  readonly view: View | null
  readonly heardAt: number
  /** What the server would not take. It stays until it is dismissed. */
  readonly refused: readonly Refused<Deed>[]
  /** The link was withdrawn, or the user is signed out. */
  readonly gone: boolean
}

type Kept<View, Deed> = {
  clock: ClockAnchor
  heard: { view: View; heardAt: number }
  refused: readonly Refused<Deed>[]
}

export type OfflineOutside<View, Deed> = {
  readonly storage: DeviceStorage<Kept<View, Deed>, Queued<Deed>>
  /** Rejects when the server cannot be reached. */
  readonly send: (input: OfflineInput<Deed>) => Promise<OfflineAnswer<View> | "gone">
  readonly read: () => ClockReading
}

/** A page that shows one `View` of the server and records `Deed`s, with or without a network. */
export class OfflineSession<View, Deed> extends DeviceQueue<Queued<Deed>, Kept<View, Deed>, OfflineState<View, Deed>> {
  constructor(private readonly outside: OfflineOutside<View, Deed>) {
    const state = { view: null, heardAt: 0, pending: [], refused: [], online: true, gone: false, storageFailed: false }
    super(state, outside.storage, outside.read)
  }

  /** Takes up what the browser has kept, and asks the server. */
  async start(): Promise<void> {
    await this.resume()
    const kept = await this.stored((storage) => Promise.all([storage.get("heard"), storage.get("refused")]))
    const [heard, refused = []] = kept ?? []
    this.set({ ...heard, refused })
    await this.sync()
  }

  /** Resolves with the entry once the browser has kept it, or has failed to. */
  record = async (deed: Deed): Promise<Queued<Deed>> => {
    const entry = { nonce: newNonce(), at: this.now(), deed }
    await this.enqueue([entry])
    void this.sync()
    return entry
  }

  dismiss = (nonce: string): Promise<void> =>
    this.keepRefused(this.state.refused.filter((entry) => entry.nonce !== nonce))

  /** Sends the queue and fetches the view. */
  sync = inRounds(() => this.round())

  private async round(): Promise<void> {
    await this.takeUpQueue()
    const entries = this.state.pending.slice(0, OFFLINE_BATCH)
    const answer = await this.outside.send({ entries, sentAt: this.now() }).catch(() => null)
    if (answer === null) this.set({ online: false })
    else if (answer === "gone") await this.end()
    else await this.take(entries, answer)
    await this.keepClock()
  }

  private async take(entries: readonly Queued<Deed>[], { now, view, refused }: OfflineAnswer<View>): Promise<void> {
    this.setClock(now)
    const lost = entries.flatMap((entry) =>
      refused.filter(({ nonce }) => nonce === entry.nonce).map(({ refusal }) => ({ ...entry, refusal })),
    )
    if (lost.length > 0) await this.keepRefused([...this.state.refused, ...lost])
    await this.stored((storage) => storage.put("heard", { view, heardAt: now }))
    await this.settle(entries, { view, heardAt: now, online: true, gone: false })
    if (entries.length === OFFLINE_BATCH) void this.sync()
  }

  /** Forgets what the server said. The queue stays, for whoever signs in again. */
  private async end(): Promise<void> {
    this.set({ view: null, gone: true, online: true })
    await this.stored((storage) => storage.forget())
    await this.keepRefused(this.state.refused)
  }

  private async keepRefused(refused: readonly Refused<Deed>[]): Promise<void> {
    this.set({ refused })
    await this.stored((storage) => storage.put("refused", refused))
  }
}
