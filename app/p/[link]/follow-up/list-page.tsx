import { linkPage } from "@/app/_link/frame"
import { CARD, LINK, Section } from "@/app/_link/parts"
import { ownWords } from "@/app/_link/words"
import { ItemBadge } from "@/components/follow-up/state-badge"
import { type Holder, ownItems } from "@/lib/follow-up/follow-up/queries/own"
import type { Line } from "@/lib/follow-up/follow-up/rules/figures"
import { dayText, lampText } from "@/lib/follow-up/follow-up/rules/words"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"

/** Whose page it is, and the address of the link that has opened it. */
export type ItemsReader = { readonly holder: Holder; readonly home: string }

/** What a link's holder has to do, what they have asked for, what has ended, and the circulars. */
export async function itemsPage({ holder, home }: ItemsReader): Promise<Response> {
  const { locale } = await ownWords()
  const t = wordsFor(locale, "followUp")
  const { today, open, ended, reports, circulars } = await ownItems(holder, clock.now())
  const words = { t, locale, today }
  const isAsked = ({ askerId }: Line): boolean => askerId !== null && askerId === holder.personId
  const parts = [
    [t("own.toDo"), open.filter((line) => !isAsked(line))],
    [t("own.asked"), open.filter(isAsked)],
    [t("views.ended"), ended],
  ] as const
  const card = (line: Line) => {
    const report = reports.get(line.id)
    const asking = line.askedDue && t("asksFor", { day: dayText(line.askedDue, words) })
    return (
      <a key={line.id} href={`${home}/follow-up?item=${line.id}`} className={`${CARD} text-ink`}>
        <span className="block font-semibold text-blue">{line.title}</span>
        <ItemBadge line={line} t={t} />{" "}
        <span className="text-ink-2">
          {[line.unit, t("mail.due", { day: dayText(line.due, words) }), line.lamp && lampText(line.lamp, t), asking]
            .filter(Boolean)
            .join(" · ")}
        </span>
        {report && isAsked(line) ? (
          <span className="block break-words">{`${dayText(report.day, words)} ${report.text}`}</span>
        ) : null}
      </a>
    )
  }
  return linkPage(
    { home, title: t("own.title"), heading: `${holder.name} · ${t("own.title")}` },
    <>
      {open.length === 0 ? <p className="m-0 text-ink-2">{t("own.none")}</p> : null}
      {parts
        .filter(([, lines]) => lines.length > 0)
        .map(([title, lines]) => (
          <Section key={title} title={title}>
            {lines.map(card)}
          </Section>
        ))}
      {circulars.map(({ month, title }) => (
        <a key={month} href={`${home}/follow-up?paper=circular&id=${month}`} className={LINK}>
          {title}
        </a>
      ))}
    </>,
  )
}
