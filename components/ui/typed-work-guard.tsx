"use client"

import { useTranslations } from "next-intl"
import { useEffect } from "react"
import { forgetTypedWork, hasTypedWork, mayDiscard, noteTyping, noteUse } from "./typed-work"

const withoutAnchor = (address: string): string => address.split("#")[0] ?? ""

/** Whether a click replaces this page: not a file, another tab, or a place on the same page. */
function leavesPage({ target, ctrlKey, metaKey, shiftKey }: MouseEvent): boolean {
  const link = target instanceof Element ? target.closest("a") : null
  if (!link?.href || ctrlKey || metaKey || shiftKey || link.matches("[target=_blank], [download]")) return false
  return !link.pathname.startsWith("/api/") && withoutAnchor(link.href) !== withoutAnchor(location.href)
}

/** Asks before a link, the back button, a reload or closing the tab throws away what was typed (typed-work.ts). */
export function TypedWorkGuard() {
  const question = useTranslations("shell")("discardTyped")
  useEffect(() => {
    let typedAt: { state: unknown; address: string } = { state: history.state, address: location.href }
    const onInput = (event: Event) => {
      noteTyping(event)
      typedAt = { state: history.state, address: location.href }
    }
    const onClick = (event: MouseEvent) => {
      if (!leavesPage(event)) return
      // Such a link takes the fields of its form along to the next page.
      if (event.target instanceof Element)
        forgetTypedWork(event.target.closest("a[data-submits]")?.closest("form, [role=dialog]"))
      if (mayDiscard(document.body, question)) return
      event.preventDefault()
      event.stopPropagation()
    }
    // Going back cannot be refused. The router is kept from hearing of it, and the address is put back.
    const onBack = (event: PopStateEvent) => {
      if (withoutAnchor(location.href) === withoutAnchor(typedAt.address) || mayDiscard(document.body, question)) return
      event.stopImmediatePropagation()
      history.pushState(typedAt.state, "", typedAt.address)
    }
    const onUnload = (event: BeforeUnloadEvent) => {
      if (!hasTypedWork(document.body)) return
      event.preventDefault()
      // Chromium before 119 asks only when this is set.
      event.returnValue = question
    }
    const ending = new AbortController()
    const first = { capture: true, signal: ending.signal }
    addEventListener("focusin", noteUse, first)
    addEventListener("pointerdown", noteUse, first)
    addEventListener("input", onInput, first)
    addEventListener("click", onClick, first)
    addEventListener("popstate", onBack, first)
    addEventListener("beforeunload", onUnload, first)
    return () => ending.abort()
  }, [question])
  return null
}
