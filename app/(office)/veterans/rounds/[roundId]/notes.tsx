import { getLocale, getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { Callout } from "@/components/ui/panel"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import { teamsWithStaleRoute } from "@/lib/veterans/rules/cards"
import { dayWords } from "@/lib/veterans/rules/day-words"
import { ASSUMED_MINUTES, areasWithoutTimes } from "@/lib/veterans/rules/lines"
import type { ShownRound } from "./shown"

/** As many areas as a note names. */
const NAMED = 12

/** What is to be done next in an open round, beside those who are missing. */
export async function RoundNotes({ shown: { facts, lines } }: ShownRound) {
  const t = await getTranslations("veterans")
  const locale = await getLocale()
  const { round } = facts
  if (round.closed) return null
  const stale = teamsWithStaleRoute(facts, lines).map(({ name }) => name)
  const carless = lines.filter(({ state, ride }) => state === "arranged" && ride && ride.state !== "served")
  const days = [...groupedBy(carless, ({ stop }) => stop.day)].sort(([a], [b]) => a.localeCompare(b))
  const unknown = areasWithoutTimes(
    facts,
    round.kind === "checkUp" ? carless : lines.filter(({ state }) => state === "arranged"),
  )
  return (
    <>
      {lines.length === 0 ? <Callout title={t(`notes.empty.${round.scope}`)} /> : null}
      {stale.length > 0 ? <Callout tone="amber" title={t("notes.stale", { teams: listed(stale, locale) })} /> : null}
      {days.length > 0 ? (
        <Callout tone="amber" title={t("notes.carless", { count: carless.length })}>
          {days.map(([day, ofDay]) => (
            <LinkButton key={day} size="sm" tone="quiet" href={`/cars?day=${day}`}>
              {t("notes.board", { day: dayWords(day, locale), count: ofDay.length })}
            </LinkButton>
          ))}
        </Callout>
      ) : null}
      {unknown.length > 0 ? (
        <Callout
          title={t("notes.noTimes", {
            checkUp: String(round.kind === "checkUp"),
            count: unknown.length,
            minutes: ASSUMED_MINUTES,
          })}
          action={
            <LinkButton size="sm" href="/cars/places">
              {t("notes.places")}
            </LinkButton>
          }
        >
          {listed(unknown.slice(0, NAMED), locale)}
        </Callout>
      ) : null}
    </>
  )
}
