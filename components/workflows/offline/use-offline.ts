import { useEffect, useState, useSyncExternalStore } from "react"
import { jsonWithin } from "@/components/ui/live/fetch-within"
import { startPolling } from "@/components/ui/live/polling"
import type { OfflineAnswer, OfflineInput, Queued } from "@/lib/kernel/offline"
import { guardLeaving } from "./keep-page"
import { readClocks } from "./queue"
import { OfflineSession, type OfflineState } from "./session"
import { browserStorage } from "./storage"

/** A network that takes longer counts as down (milliseconds). */
const PATIENCE = 15_000

async function send<View, Deed>(input: OfflineInput<Deed>): Promise<OfflineAnswer<View> | "gone"> {
  const { status, value } = await jsonWithin<OfflineAnswer<View>>(PATIENCE, location.pathname + location.search, input)
  if (status === 200) return value
  if (status === 401 || status === 404) return "gone"
  throw new Error(`status ${status}`)
}

export type Offline<View, Deed> = OfflineState<View, Deed> & {
  readonly record: (deed: Deed) => Promise<Queued<Deed>>
  readonly dismiss: (nonce: string) => Promise<void>
  /** The server's time in milliseconds, as well as it is known. */
  readonly now: () => number
}

/** The view and the queue of this page, which posts to its own address `every` so many milliseconds. Call it once in a page. */
export function useOffline<View, Deed>(every = 10_000): Offline<View, Deed> {
  const [session] = useState(
    () =>
      new OfflineSession<View, Deed>({ storage: browserStorage(`huiwu ${location.pathname}`), send, read: readClocks }),
  )
  useEffect(() => {
    guardLeaving(session)
    addEventListener("online", session.sync)
    let started: Promise<void> | undefined
    return startPolling(every, async () => {
      started = started ? session.sync() : session.start()
      await started
      return true
    })
  }, [session, every])
  const state = useSyncExternalStore(session.subscribe, () => session.state)
  return { ...state, record: session.record, dismiss: session.dismiss, now: session.now }
}
