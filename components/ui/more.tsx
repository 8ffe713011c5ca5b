"use client"

import { useTranslations } from "next-intl"
import { type ReactNode, useEffect, useRef } from "react"
import { buttonClass } from "./button"

const SCREEN_MARGIN = 8

/** Shifts the list to the right if it would start left of the screen. */
function keepOnScreen(list: HTMLElement): void {
  list.style.right = "0"
  list.style.right = `${Math.min(0, list.getBoundingClientRect().left - SCREEN_MARGIN)}px`
}

/**
 * A dropdown for a page's secondary links and buttons. The children stay mounted while it is closed, so a button can own a
 * dialog. It closes when one of them is pressed, on Escape and on a click elsewhere.
 */
export function More({
  label,
  className = buttonClass(),
  children,
}: {
  label?: ReactNode
  className?: string
  children: ReactNode
}) {
  const t = useTranslations("shell")
  const root = useRef<HTMLDetailsElement>(null)
  const list = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const close = (): void => {
      if (!root.current?.open) return
      if (root.current.contains(document.activeElement)) root.current.querySelector("summary")?.focus()
      root.current.open = false
    }
    const onClick = ({ target }: MouseEvent): void => {
      if (!(target instanceof Element)) return
      if (!root.current?.contains(target) || target.closest("a, button")) close()
    }
    const onKey = ({ key }: KeyboardEvent): void => {
      if (key === "Escape") close()
    }
    // In the capture phase, so that a dialog opened by the click later returns the focus to the summary.
    document.addEventListener("click", onClick, true)
    document.addEventListener("keydown", onKey)
    return () => {
      document.removeEventListener("click", onClick, true)
      document.removeEventListener("keydown", onKey)
    }
  }, [])
  return (
    <details ref={root} className="more no-print relative" onToggle={() => list.current && keepOnScreen(list.current)}>
      <summary className={className}>
        {label ?? t("more")} <span aria-hidden="true">▾</span>
      </summary>
      <div
        ref={list}
        className="absolute right-0 z-50 mt-1 flex w-max min-w-40 max-w-[calc(100vw-16px)] flex-col rounded-md border border-line bg-white py-1 shadow-float"
      >
        {children}
      </div>
    </details>
  )
}
