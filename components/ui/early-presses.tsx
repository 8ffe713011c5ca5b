"use client"

import { useEffect } from "react"
import { KEEP_PRESSES } from "./keep-presses"

type TextControl = HTMLInputElement | HTMLTextAreaElement

/** What was pressed and typed before the page's scripts could answer; gone as soon as they can. */
type Waiting = { earlyPresses?: HTMLButtonElement[]; earlyTexts?: Map<TextControl, string> }

/** React reports a change only when the text differs from the last one set through the field's own property. */
function typeAgain(field: TextControl, text: string): void {
  field.value = `${text}0`
  Reflect.set(Object.getPrototypeOf(field), "value", text, field)
  field.dispatchEvent(new Event("input", { bubbles: true }))
}

/** Text typed before the scripts have arrived is kept, and a button pressed then acts once they have, in the order of the presses. */
export function EarlyPresses() {
  useEffect(() => {
    // After the effects of the whole page: the buttons may need what those prepare.
    queueMicrotask(() => {
      const page = window as Waiting
      const pressed = page.earlyPresses ?? []
      const typed = page.earlyTexts ?? []
      delete page.earlyPresses
      delete page.earlyTexts
      for (const [field, text] of typed) if (field.isConnected) typeAgain(field, text)
      for (const button of pressed) if (button.isConnected) button.click()
    })
  }, [])
  // biome-ignore lint/security/noDangerouslySetInnerHtml: a fixed text of our own
  return <script dangerouslySetInnerHTML={{ __html: KEEP_PRESSES }} />
}
