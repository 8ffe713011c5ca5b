import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import type { TrackColour } from "@/lib/core/meetings/rules/tracks"
import { cardColours } from "./card-face"

/** With more tracks, each colour stands for too many of them to be worth a legend. */
const MOST_TRACKS = 16

type Props = { colours: ReadonlyMap<string, TrackColour>; sessions: readonly { track?: string }[] }

/** The colours of the tracks of these sessions. */
export function TrackLegend({ colours, sessions }: Props): ReactNode {
  const t = useTranslations("board")
  const used = new Set(sessions.map(({ track }) => track))
  const shown = [...colours].filter(([track]) => used.has(track))
  if (shown.length === 0 || shown.length > MOST_TRACKS) return null
  return (
    <ul aria-label={t("tracks")} className="m-0 flex list-none flex-wrap gap-1 p-0">
      {shown.map(([track, colour]) => (
        <li key={track} className="rounded-sm border-l-4 px-2 text-ink text-sm" style={cardColours(colour)}>
          {track}
        </li>
      ))}
    </ul>
  )
}
