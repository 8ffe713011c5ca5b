import { newNonce } from "@/components/ui/live/nonce"
import { changesBetween, fitsItem, withChanges } from "@/lib/follow-up/minutes/rules/merge"
import {
  type Block,
  MINUTES_LIMITS,
  type Synced,
  type SyncInput,
  syncAnswer,
  type TextSave,
} from "@/lib/follow-up/minutes/schema/text"
import type { Refusal } from "@/lib/kernel/outcome"
import type { KeptSaves } from "./kept-saves"

/** The editor of one item, as far as saving needs it. */
export type Sheet = {
  read(): Block[]
  show(blocks: readonly Block[]): void
  /** An input method is composing. */
  isBusy(): boolean
}

type Track = {
  readonly sheet: Sheet
  revision: number
  stint: string
  /** The text as far as the server has confirmed it, and as it is with the saves in the queue. */
  confirmed: readonly Block[]
  queued: readonly Block[]
}

export type WriterState = {
  readonly unsaved: boolean
  /** Why the last attempt failed. */
  readonly trouble: "offline" | "signedOut" | Refusal | null
  /** Whether what is unsaved would survive closing the page. */
  readonly isKept: boolean
  readonly outline: number | null
}

type Post = (input: Omit<SyncInput, "minutesId">) => Promise<{ status: number; value: unknown }>

const TOO_LONG = { code: "minutes_too_long", ...MINUTES_LIMITS }

/** The server has all that was queued for an item. `part`: its text, if that has another revision. */
function takeIn(track: Track, part: Synced["parts"][number] | undefined): void {
  track.confirmed = track.queued
  if (!part) return
  const isNews = changesBetween(track.queued, part.blocks).length > 0
  // The revision stays behind, so the same news comes again with the next answer.
  if (isNews && track.sheet.isBusy()) return
  const shown = isNews && withChanges(part.blocks, changesBetween(track.queued, track.sheet.read()))
  track.revision = part.revision
  track.confirmed = part.blocks
  track.queued = part.blocks
  if (shown) track.sheet.show(shown)
}

/**
 * Carries the typing of all items of a page to the server, and that of others back. A save that may have arrived is sent again
 * unchanged, with its nonce. What was typed since is worked out anew each time, so a long time offline makes no long queue.
 */
export class Writer {
  state: WriterState = { unsaved: false, trouble: null, isKept: true, outline: null }
  private readonly tracks = new Map<string, Track>()
  private queue: TextSave[]
  private running: Promise<void> | null = null

  constructor(
    private readonly post: Post,
    private readonly kept: KeptSaves,
    private readonly onState: (state: WriterState) => void,
  ) {
    this.queue = kept.take()
  }

  /** Opens an item's editor with the stored text and what earlier pages left unsaved. Returns what closes it. */
  attach(
    id: string,
    stored: { blocks: readonly Block[]; revision: number },
    open: (blocks: readonly Block[]) => Sheet,
  ): () => void {
    const own = this.queue.filter(({ partId }) => partId === id)
    const queued = own.reduce((blocks, { changes }) => withChanges(blocks, changes), stored.blocks)
    // The server may have taken those saves already, so its next answer has to bring the text.
    const revision = own.length > 0 ? -1 : stored.revision
    this.tracks.set(id, { sheet: open(queued), revision, stint: newNonce(), confirmed: stored.blocks, queued })
    this.typed()
    return () => {
      this.queue.push(...this.fresh().filter(({ partId }) => partId === id))
      this.tracks.delete(id)
    }
  }

  /** What was typed after the saves in the queue. */
  private fresh(): TextSave[] {
    return [...this.tracks].flatMap(([partId, { sheet, queued, stint }]) => {
      const changes = changesBetween(queued, sheet.read())
      return changes.length > 0 ? [{ partId, nonce: newNonce(), stint, changes }] : []
    })
  }

  /** Keeps what is unsaved on the device. To be called after every change. */
  typed(news: Partial<WriterState> = {}): void {
    const saves = [...this.queue, ...this.fresh()]
    const next = { ...this.state, ...news, unsaved: saves.length > 0, isKept: this.kept.keep(saves) }
    if (JSON.stringify(next) === JSON.stringify(this.state)) return
    this.state = next
    this.onState(next)
  }

  /** The writer has left an item: what they type there next is a version of its own. */
  endStint(id: string): void {
    const track = this.tracks.get(id)
    if (track) track.stint = newNonce()
  }

  /** The paragraphs that the server lacks, to be copied. */
  unsavedTexts(): string[] {
    const written = [...this.queue, ...this.fresh()].flatMap(({ changes }) =>
      changes.toReversed().flatMap(({ is }) => is ?? []),
    )
    return [...new Map(written.map(({ id, text }) => [id, text])).values()]
  }

  /** Gives up what is unsaved. */
  discard(): void {
    this.queue = []
    for (const track of this.tracks.values()) {
      track.queued = track.confirmed
      track.revision = -1
      track.sheet.show(track.confirmed)
    }
    this.typed({ trouble: null })
  }

  /** One exchange with the server, unless one is under way. */
  sync(): Promise<void> {
    this.running ??= this.exchange().finally(() => {
      this.running = null
    })
    return this.running
  }

  private async exchange(): Promise<void> {
    const tooLong = [...this.tracks].filter(([, { sheet }]) => !fitsItem(sheet.read())).map(([id]) => id)
    const waiting = new Set([...tooLong, ...this.queue.map(({ partId }) => partId)])
    for (const save of this.fresh().filter(({ partId }) => !waiting.has(partId))) {
      const track = this.tracks.get(save.partId)
      if (track) track.queued = track.sheet.read()
      this.queue.push(save)
    }
    this.typed()
    const saves = [...this.queue]
    const known = [...this.tracks].map(([id, { revision }]) => ({ id, revision }))
    const reply = await this.post({ saves, known }).catch(() => null)
    const answer = syncAnswer.safeParse(reply?.value).data
    if (!answer) return this.typed({ trouble: reply?.status === 401 ? "signedOut" : "offline" })
    if (!answer.ok) {
      this.takeBack()
      return this.typed({ trouble: answer.refusal })
    }
    this.queue = this.queue.filter((save) => !saves.includes(save))
    for (const [id, track] of this.tracks)
      if (this.queue.every(({ partId }) => partId !== id))
        takeIn(
          track,
          answer.value.parts.find((part) => part.id === id),
        )
    this.typed({ trouble: tooLong.length > 0 ? TOO_LONG : null, outline: answer.value.outline })
  }

  /** Refused saves are typing again, which their writer can still change. */
  private takeBack(): void {
    this.queue = this.queue.filter(({ partId }) => !this.tracks.has(partId))
    for (const track of this.tracks.values()) track.queued = track.confirmed
  }
}
