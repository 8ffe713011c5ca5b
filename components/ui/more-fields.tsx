"use client"

import { useTranslations } from "next-intl"
import { type ReactNode, useEffect, useRef, useState } from "react"

/** The optional fields of a form, collapsed. They are submitted with it, and expand when one of them is invalid. */
export function MoreFields({
  label,
  defaultOpen = false,
  children,
}: {
  label?: string
  defaultOpen?: boolean
  children: ReactNode
}) {
  const t = useTranslations("shell")
  const root = useRef<HTMLDetailsElement>(null)
  const [startsOpen] = useState(defaultOpen)
  useEffect(() => {
    const details = root.current
    if (!details) return
    const expand = (): void => {
      details.open = true
    }
    const observer = new MutationObserver(() => details.querySelector("[aria-invalid=true]") && expand())
    observer.observe(details, { subtree: true, attributeFilter: ["aria-invalid"] })
    return () => observer.disconnect()
  }, [])
  return (
    <details ref={root} open={startsOpen} data-more-fields className="col-span-full min-w-0">
      <summary className="w-fit cursor-pointer py-1 text-blue">{label ?? t("moreFields")}</summary>
      <div className="mt-2 flex flex-col gap-3">{children}</div>
    </details>
  )
}
