import type { ReactNode } from "react"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { groupedBy } from "@/lib/kernel/grouped"
import { dayAndTime } from "@/lib/kernel/zoned"
import { placeWords } from "@/lib/session/itineraries/rules/online"
import type { OwnDate } from "@/lib/workflows/personal-page/queries/series"
import { Section } from "../parts"
import { eventQuery } from "./series"

/** So many later dates of a series are not folded. */
const UNFOLDED = 4

type Props = { address: string; dates: readonly OwnDate[]; words: OwnWords }

function DateRows({ address, dates, words: { t, locale, changes } }: Props): ReactNode {
  return (
    <ul className="link-rows">
      {dates.map(({ eventId, entry, zone }) => {
        const when = dayAndTime(new Date(entry.startsAt), zone, locale)
        const place = entry.cancelled ? t("cancelled") : placeWords(entry, changes)
        return (
          <li key={eventId}>
            <a href={address + eventQuery(eventId)}>
              {entry.cancelled ? <s>{when}</s> : when}
              {place && ` · ${place}`}
            </a>
          </li>
        )
      })}
    </ul>
  )
}

/** Below the days: a line for each date of a series that is not shown in full. */
export function LaterDates({ dates, ...props }: Props): ReactNode {
  const { t } = props.words
  const kept = dates.filter(({ entry }) => !entry.removed)
  return [...groupedBy(kept, ({ seriesId }) => seriesId)].map(([seriesId, own]) => (
    <Section key={seriesId} title={[own[0]?.entry.title, t("series.later")].join(" · ")}>
      <DateRows {...props} dates={own.slice(0, UNFOLDED)} />
      {own.length > UNFOLDED ? (
        <details>
          <summary className="py-2 text-blue">{t("more", { count: own.length - UNFOLDED })}</summary>
          <DateRows {...props} dates={own.slice(UNFOLDED)} />
        </details>
      ) : null}
    </Section>
  ))
}
