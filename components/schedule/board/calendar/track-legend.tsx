import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import type { TrackColour } from "@/lib/core/meetings/rules/tracks"
import { cardColours } from "./card-face"

export function TrackLegend({ colours }: { colours: ReadonlyMap<string, TrackColour> }): ReactNode {
  const t = useTranslations("board")
  if (colours.size === 0) return null
  return (
    <ul aria-label={t("tracks")} className="m-0 flex list-none flex-wrap gap-1 p-0">
      {Array.from(colours, ([track, colour]) => (
        <li key={track} className="rounded-sm border-l-4 px-2 text-ink text-sm" style={cardColours(colour)}>
          {track}
        </li>
      ))}
    </ul>
  )
}
