import type { ReactNode } from "react"
import { type ButtonSize, buttonClass } from "./button"

type Props = { href: string; size?: ButtonSize; submits?: true; children: ReactNode }

/** Opens a file that the server makes, beside the page. With `submits`, an invalid field stops it. */
export const FileLink = ({ href, size, submits, children }: Props) => (
  <a href={href} target="_blank" rel="noopener" data-submits={submits} className={buttonClass("plain", size)}>
    {children}
  </a>
)
