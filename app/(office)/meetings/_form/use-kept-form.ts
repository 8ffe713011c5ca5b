"use client"

import { useEffect, useState } from "react"
import { z } from "zod"
import { forgetTypedWork } from "@/components/ui/typed-work"
import { type MeetingForm, typedForm } from "@/lib/workflows/small-meetings/schema"

export type ChangeForm = (change: Partial<MeetingForm>) => void

/** Texts beyond their limit come back too, so that they can be shortened. */
const keptForm = typedForm.extend({ names: z.string(), agenda: z.string(), note: z.string() })

function readKept(key: string): MeetingForm | null {
  try {
    return keptForm.safeParse(JSON.parse(sessionStorage.getItem(key) ?? "null")).data ?? null
  } catch {
    // The browser may refuse its storage.
    return null
  }
}

/** False when the browser refuses its storage. */
function keep(key: string, form: MeetingForm | null): boolean {
  try {
    if (form) sessionStorage.setItem(key, JSON.stringify(form))
    else sessionStorage.removeItem(key)
    return true
  } catch {
    return false
  }
}

/** The values of the form, kept in the browser's tab under `key`, so that they are there after a reload or a visit to another page. */
export function useKeptForm(key: string, start: MeetingForm) {
  const [typed, setTyped] = useState<MeetingForm | null>(null)
  const [wasPutBack, setPutBack] = useState(false)
  useEffect(() => {
    const kept = readKept(key)
    if (kept) setTyped(kept)
    setPutBack(kept !== null)
  }, [key])
  useEffect(() => {
    // Nothing is lost by leaving, so the page need not ask.
    if (typed && keep(key, typed)) forgetTypedWork(document.getElementById("meeting-form"))
  }, [key, typed])
  const change: ChangeForm = (changed) => setTyped((before) => ({ ...(before ?? start), ...changed }))
  const forget = (): void => void keep(key, null)
  const startOver = (): void => {
    forget()
    setTyped(null)
    setPutBack(false)
  }
  return { form: typed ?? start, change, wasPutBack, forget, startOver }
}
