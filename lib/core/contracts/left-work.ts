import type { Locale } from "@/lib/kernel/locale"

/** A disabled account, and its person of the directory. `today` is an ISO day. */
type Leaver = {
  readonly userId: string
  readonly personId: string | null
  readonly today: string
  readonly locale: Locale
}

/** `href`: the page on which it is given to somebody else. */
export type LeftLine = { readonly id: string; readonly kind: string; readonly title: string; readonly href: string }

/** What is still open in the name of a disabled account. The caller has checked that the reader sees all events. */
export type LeftWork = (leaver: Leaver) => Promise<LeftLine[]>
