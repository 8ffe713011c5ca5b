"use client"

import { useTranslations } from "next-intl"
import { useEffect, useRef, useState } from "react"
import { Dialog } from "@/components/ui/dialog"

// Pictures are fetched one after another, so that a document that the user asks for waits for one of them at most.
let turn: Promise<void> = Promise.resolve()
const waiting: { top: number; load: () => Promise<void> }[] = []

/** Browsers report what comes into view in any order, so this lets them finish and then takes the topmost picture. */
async function loadTopmost(): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve))
  waiting.sort((a, b) => a.top - b.top)
  await waiting.shift()?.load()
}

/** `url` null: the server has nothing to show, or cannot be reached. */
type Loaded = { address: string; url: string | null }

async function fetchPicture(address: string): Promise<Blob | null> {
  const answer = await fetch(address)
  return answer.status === 200 ? answer.blob() : null
}

/** The first page of a document, which is fetched once it is in view. A press shows it large. */
export function SheetPicture({ address, what }: { address: string; what: string }) {
  const t = useTranslations("documents.picture")
  const frame = useRef<HTMLDivElement>(null)
  const [loaded, setLoaded] = useState<Loaded | null>(null)
  const [large, setLarge] = useState(false)
  useEffect(() => {
    let wanted = true
    let url: string | null = null
    const load = async (): Promise<void> => {
      const picture = wanted ? await fetchPicture(address).catch(() => null) : null
      if (!wanted) return
      url = picture && URL.createObjectURL(picture)
      setLoaded({ address, url })
    }
    const watcher = new IntersectionObserver((entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return
      watcher.disconnect()
      waiting.push({ top: window.scrollY + (entries[0]?.boundingClientRect.top ?? 0), load })
      turn = turn.then(loadTopmost)
    })
    if (frame.current) watcher.observe(frame.current)
    return () => {
      wanted = false
      watcher.disconnect()
      setLoaded(null)
      if (url) URL.revokeObjectURL(url)
    }
  }, [address])
  const url = loaded?.address === address ? loaded.url : null
  return (
    <div
      ref={frame}
      className="flex h-28 w-28 shrink-0 items-center justify-center rounded-md bg-paper-2 text-center text-ink-2 text-xs"
    >
      {url ? (
        <button type="button" className="flex border-0 bg-transparent p-0" onClick={() => setLarge(true)}>
          {/* biome-ignore lint/performance/noImgElement: the picture is in the browser's memory */}
          <img src={url} alt={t("of", { what })} className="max-h-26 max-w-26 border border-line" />
        </button>
      ) : (
        t(loaded ? "none" : "loading")
      )}
      <Dialog wide open={large} onClose={() => setLarge(false)} title={t("of", { what })} lead={t("lead")}>
        {/* biome-ignore lint/performance/noImgElement: the picture is in the browser's memory */}
        {url ? <img src={url} alt={what} className="mx-auto block max-w-full border border-line" /> : null}
      </Dialog>
    </div>
  )
}
