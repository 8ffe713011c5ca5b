"use client"

import { useRouter } from "next/navigation"
import { useEffect, useRef, useState, useTransition } from "react"
import { startPolling } from "./polling"

/** The polling interval. With the time to reload, changes of others appear within two seconds. */
const EVERY = 1200
/** Changes of others, and the message about them, stay marked for this long. */
const MARKED = 6000
/** A user counts as active for this long after their last change. */
const AT_WORK = 60_000

/** The server's answer since `cursor`: the latest revision, and the changes of others. */
export type News<Work> = { revision: number; cursor: string; others: Work[] }

export type LiveOptions<Work> = {
  /** The URL that returns `News`. Called with `?since=` and the last cursor. */
  address: string
  /** The initial cursor, and the latest revision that the page shows or has made. */
  seen: { revision: number; cursor: string }
  /** Own steps are being saved. Their revisions are not changes of others. */
  busy: boolean
  /** The message about changes of others. Called only when there are any. */
  words: (others: readonly Work[]) => string
  /** The object being dragged, or null. The page is not reloaded during dragging. */
  hold?: { get: () => object | null; subscribe: (listener: () => void) => () => void }
}

/**
 * True when the page must be reloaded: others have made changes, or there is a revision that is neither shown, nor
 * requested, nor our own.
 */
export const isBehind = (
  { revision, others }: Pick<News<unknown>, "revision" | "others">,
  { known, asked, busy }: { known: number; asked: number; busy: boolean },
): boolean => others.length > 0 || (revision > known && revision > asked && !busy)

/**
 * Live updates for several users: polls while the page is visible, and reloads it when somebody else has made changes.
 * `news`: a message about them, `others`: the changes, both for a few seconds. `present`: the active users.
 */
export function useLive<Work extends { name: string }>(options: LiveOptions<Work>) {
  const router = useRouter()
  const [marked, setMarked] = useState<{ news: string; others: readonly Work[] }>({ news: "", others: [] })
  const [present, setPresent] = useState<{ name: string; until: number } | null>(null)
  const [reading, read] = useTransition()
  const latest = useRef(options)
  latest.current = options
  const { address, hold } = options

  useEffect(() => {
    let { cursor, revision: asked } = latest.current.seen
    let waiting = false
    const readAnew = () => {
      waiting = hold !== undefined && hold.get() !== null
      if (!waiting) read(() => router.refresh())
    }
    const ask = async (signal: AbortSignal): Promise<boolean> => {
      const response = await fetch(`${address}?since=${cursor}`, { cache: "no-store", signal })
      // Temporarily unavailable, or no longer permitted. The next action will report it.
      if (!response.ok) return false
      const news = (await response.json()) as News<Work>
      const { seen, busy, words } = latest.current
      const [first] = news.others
      cursor = news.cursor
      if (first) {
        setMarked({ news: words(news.others), others: news.others })
        setPresent({ name: first.name, until: performance.now() + AT_WORK })
      } else setPresent((now) => (now && now.until < performance.now() ? null : now))
      if (isBehind(news, { known: seen.revision, asked, busy })) {
        asked = news.revision
        readAnew()
      }
      return true
    }
    const stop = startPolling(EVERY, ask)
    const forget = hold?.subscribe(() => {
      if (waiting) readAnew()
    })
    return () => {
      stop()
      forget?.()
    }
  }, [address, hold, router])

  useEffect(() => {
    if (marked.news === "" || reading) return
    const timer = setTimeout(() => setMarked({ news: "", others: [] }), MARKED)
    return () => clearTimeout(timer)
  }, [marked, reading])

  return { ...marked, present: present?.name ?? null }
}
