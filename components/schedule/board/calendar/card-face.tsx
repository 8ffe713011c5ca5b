import type { CSSProperties, ReactNode } from "react"
import { NO_TRACK, type TrackColour } from "@/lib/core/meetings/rules/tracks"

export const CARD =
  "relative my-px flex min-w-0 flex-col items-stretch rounded-md border-0 border-l-4 py-1 pr-1 pl-1.5 text-left text-ink text-sm leading-snug"

export const cardColours = ({ fill, edge }: TrackColour = NO_TRACK): CSSProperties => ({
  backgroundColor: fill,
  borderColor: edge,
})

/** Up to this length, in minutes, a card's details follow its title on the same line. */
const SHORT = 30

type Props = {
  title: ReactNode
  minutes: number
  time: string
  details: readonly string[]
  places?: string
  warning?: string
}

/** The text of a card. The title is never shortened. */
export function CardFace({ title, minutes, time, details, places, warning }: Props): ReactNode {
  const isShort = minutes <= SHORT
  return (
    <span className="block break-words">
      <span data-title className={`font-semibold text-base leading-tight ${isShort ? "mr-1" : "block"}`}>
        {title}
      </span>{" "}
      {warning ? <span className={`font-semibold ${isShort ? "" : "block"}`}>▲ {warning} </span> : null}
      <span className={`text-ink-2 ${isShort ? "" : "line-clamp-4"}`}>
        <span className="inline-block">{time}</span>
        {details.filter(Boolean).map((detail) => ` · ${detail}`)}
      </span>{" "}
      {places ? <span className="text-ink-2">{isShort ? `· ${places}` : places}</span> : null}
    </span>
  )
}
