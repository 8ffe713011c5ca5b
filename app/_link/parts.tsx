import type { ReactNode } from "react"

export const CARD = "block break-words rounded-lg border border-line bg-white px-4 py-3 no-underline"
export const LINK = "mr-6 inline-flex min-h-9 items-center text-blue"

export const Section = ({ title, children }: { title: string; children: ReactNode }) => (
  <section className="flex flex-col gap-2">
    <h2 className="m-0 font-semibold text-[1em] text-ink-2">{title}</h2>
    {children}
  </section>
)

/** What the last form has done, or why it was refused, in words. */
export type FormResult = { readonly done?: string; readonly refused?: string }

const NOTE = "rounded-lg border px-4 py-[0.6em]"

/** A refusal hides what was done before. The page's script removes either when another form is refused. */
export function ResultNote({ done, refused, className = "m-0" }: FormResult & { className?: string }) {
  if (!refused && !done) return null
  const colours = refused ? "border-seal bg-seal-soft" : "border-pine bg-pine-soft"
  return (
    <p role={refused ? "alert" : "status"} data-result className={`${className} ${NOTE} ${colours}`}>
      <span aria-hidden="true">{refused ? "● " : "✓ "}</span>
      {refused || done}
    </p>
  )
}
