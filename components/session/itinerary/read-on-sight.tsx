"use client"

import { useEffect } from "react"
import { Send } from "@/components/ui/link-fields"
import { LinkForm } from "@/components/ui/link-form"

/** How long a notice must be in view before it counts as read. */
const LOOKED_MS = 3000

/**
 * Posts to `address` once the page has been visible for a moment. Without scripts a button does it. Whoever only fetches the
 * page, such as a mail scanner, reads nothing.
 */
export function ReadOnSight({ address, children }: { address: string; children: string }) {
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    // Lost without a connection; the notice then stays unread until the next look.
    const read = () => fetch(address, { method: "POST", redirect: "manual" }).catch(() => {})
    const look = () => {
      clearTimeout(timer)
      if (document.visibilityState === "visible") timer = setTimeout(read, LOOKED_MS)
    }
    look()
    document.addEventListener("visibilitychange", look)
    return () => {
      clearTimeout(timer)
      document.removeEventListener("visibilitychange", look)
    }
  }, [address])
  return (
    <noscript>
      <LinkForm name="read" action={address} className="border-line-2 border-t px-4 py-[0.8em]">
        <Send isPlain>{children}</Send>
      </LinkForm>
    </noscript>
  )
}
