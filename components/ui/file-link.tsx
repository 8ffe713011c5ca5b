import type { ReactNode } from "react"
import { type ButtonSize, buttonClass } from "./button"

/** Opens a file that the server makes, beside the page. */
export const FileLink = ({ href, size, children }: { href: string; size?: ButtonSize; children: ReactNode }) => (
  <a href={href} target="_blank" rel="noopener" className={buttonClass("plain", size)}>
    {children}
  </a>
)
