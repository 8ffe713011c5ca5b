"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { createContext, type ReactNode, useEffect, useState } from "react"
import { jsonWithin } from "@/components/ui/live/fetch-within"
import type { SearchableSpeaker } from "@/lib/follow-up/minutes/rules/speakers"
import { keptSaves } from "./kept-saves"
import { SaveState } from "./save-state"
import { Writer, type WriterState } from "./writer"

type Shared = {
  readonly writer: Writer | null
  readonly editable: boolean
  readonly people: readonly SearchableSpeaker[]
}
export const WritingContext = createContext<Shared>({ writer: null, editable: false, people: [] })

/** Milliseconds: between two saves, between two looks for the typing of others, and until an answer counts as lost. */
const SAVE_EVERY = 1000
const LOOK_EVERY = 4000
const PATIENCE = 10_000
/** A page that nobody has touched for so long stops asking, so that its session can end. */
const UNATTENDED = 10 * 60_000

function keepInStep(writer: Writer): () => void {
  let last = 0
  let usedAt = Date.now()
  const used = (): void => {
    usedAt = Date.now()
  }
  const tick = (): void => {
    const { unsaved, trouble } = writer.state
    const isWatched = !document.hidden && Date.now() - usedAt < UNATTENDED
    const isDue = Date.now() - last >= LOOK_EVERY && (unsaved || isWatched)
    if (!isDue && !(unsaved && !trouble)) return
    last = Date.now()
    void writer.sync()
  }
  const now = (): void => void writer.sync()
  const timer = setInterval(tick, SAVE_EVERY)
  const ending = new AbortController()
  const { signal } = ending
  for (const type of ["online", "visibilitychange"]) addEventListener(type, now, { signal })
  for (const type of ["pointermove", "keydown"]) addEventListener(type, used, { signal })
  return () => {
    clearInterval(timer)
    ending.abort()
    if (writer.state.unsaved) now()
  }
}

/** A link waits until all is saved, so that the next page shows it. If that fails, it asks first, as closing the tab does. */
function guardLeaving(writer: Writer, question: string, go: (address: string) => void): () => void {
  const onClick = async (event: MouseEvent): Promise<void> => {
    const link = event.target instanceof Element ? event.target.closest("a") : null
    if (!link?.href || !writer.state.unsaved || link.target === "_blank" || event.ctrlKey || event.metaKey) return
    event.preventDefault()
    event.stopPropagation()
    await writer.sync()
    if (writer.state.unsaved && !writer.state.trouble) await writer.sync()
    if (!writer.state.unsaved || confirm(question)) go(link.href)
  }
  const onUnload = (event: BeforeUnloadEvent): void => {
    if (!writer.state.unsaved) return
    event.preventDefault()
    // Chromium before 119 asks only when this is set.
    event.returnValue = question
  }
  addEventListener("click", onClick, true)
  addEventListener("beforeunload", onUnload)
  return () => {
    removeEventListener("click", onClick, true)
    removeEventListener("beforeunload", onUnload)
  }
}

type Props = Omit<Shared, "writer"> & {
  userId: string
  minutesId: string
  /** The route that takes saves. */
  address: string
  /** Changes with everything on the page that is not typed in an editor. */
  outline: number
  children: ReactNode
}

/** Saves what is typed in the editors within it, and says whether it is saved. */
export function Writing({ userId, minutesId, address, outline, editable, people, children }: Props) {
  const question = useTranslations("minutes")("saving.leave")
  const router = useRouter()
  const [writer, setWriter] = useState<Writer | null>(null)
  const [state, setState] = useState<WriterState | null>(null)
  useEffect(() => {
    const own = new Writer(
      (input) => jsonWithin(PATIENCE, address, { ...input, minutesId }),
      keptSaves(userId, minutesId),
      setState,
    )
    setWriter(own)
    return keepInStep(own)
  }, [userId, minutesId, address])
  useEffect(() => (writer ? guardLeaving(writer, question, router.push) : undefined), [writer, question, router])
  const newest = state?.outline ?? outline
  useEffect(() => {
    if (newest > outline) router.refresh()
  }, [newest, outline, router])
  return (
    <WritingContext value={{ writer, editable, people }}>
      {writer ? <SaveState writer={writer} state={state ?? writer.state} editable={editable} /> : null}
      {children}
    </WritingContext>
  )
}
