"use client"

import type { ReactNode } from "react"

function reveal(element: HTMLElement | null): void {
  if (!element) return
  element.focus({ preventScroll: true })
  if (element.getBoundingClientRect().top < 0) element.scrollIntoView()
}

/** Takes the focus when it appears, and scrolls into view if it begins above the window. */
export const InView = ({ className, children }: { className: string; children: ReactNode }) => (
  <div ref={reveal} tabIndex={-1} className={`outline-none ${className}`}>
    {children}
  </div>
)
