import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import type { OwnRounds } from "@/lib/veterans/queries/own"
import { daysWords, dayWords, whenWords } from "@/lib/veterans/rules/day-words"
import { rideWords } from "@/lib/veterans/rules/words"

const CARD = "block rounded-lg border border-line bg-white px-4 py-3 no-underline"

/** The holder's teams, their own visits and cars, and what they are to do for a veteran. */
export function OwnRoundCards({ token, own, locale }: { token: string; own: OwnRounds; locale: Locale }) {
  const t = wordsFor(locale, "veterans")
  return (
    <>
      {own.teams.map(({ id, name, round }) => (
        <a key={id} href={`/s/${token}/teams/${id}`} className={CARD}>
          <span className="block font-semibold text-blue">{`${round.title} · ${name}`}</span>
          <span className="text-ink-2">{daysWords(round)}</span>
        </a>
      ))}
      {own.stops.map(({ round, line }) => (
        <div key={round.id} className={CARD}>
          <span className="block font-semibold">{round.title}</span>
          {[
            `${whenWords(line.stop.day, line.minute, locale)} ${round.destination}`,
            ...rideWords(round, line, t),
            line.team?.leader ? t("own.contact", { name: `${line.team.leader.name} ${line.team.leader.phone}` }) : "",
          ].map((text) => (
            <span key={text} className="block">
              {text}
            </span>
          ))}
        </div>
      ))}
      {own.wishes.map(({ id, name, diedOn, text, dueDay }) => (
        <div key={id} className={CARD}>
          <span className="block font-semibold">{text}</span>
          <span className="text-ink-2">{t("own.wish", { name, day: dayWords(dueDay, locale) })}</span>
          {diedOn ? <span className="block text-amber">{`${name} · ${t("roll.diedOn", { day: diedOn })}`}</span> : null}
        </div>
      ))}
    </>
  )
}
