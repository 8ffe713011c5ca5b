import { ItemBadge } from "@/components/follow-up/state-badge"
import { type Holder, ownItems } from "@/lib/follow-up/follow-up/queries/own"
import type { Line } from "@/lib/follow-up/follow-up/rules/figures"
import { dayText, lampText } from "@/lib/follow-up/follow-up/rules/words"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { htmlPage } from "../document"
import { ownWords } from "../words"

/** Whose page it is, and the address of the link that has opened it. */
export type ItemsReader = { readonly holder: Holder; readonly home: string }

export const CARD = "block rounded-lg border border-line bg-white px-4 py-3 no-underline"
export const WAY = "inline-flex min-h-9 items-center text-blue"

/** What a link's holder has to do, what they have asked for, what has ended, and the circulars. */
export async function itemsPage({ holder, home }: ItemsReader): Promise<Response> {
  const { locale, t: own } = await ownWords()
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
  return htmlPage(
    { title: t("own.title") },
    <div className="flex flex-col gap-3 px-4 py-4">
      <a href={home} className={WAY}>
        ← {own("noticeBack")}
      </a>
      <h1 className="m-0 font-bold text-[1.3em]">{`${holder.name} · ${t("own.title")}`}</h1>
      {open.length === 0 ? <p className="m-0 text-ink-2">{t("own.none")}</p> : null}
      {parts
        .filter(([, lines]) => lines.length > 0)
        .map(([title, lines]) => (
          <section key={title} className="flex flex-col gap-2">
            <h2 className="m-0 font-semibold text-[1em] text-ink-2">{title}</h2>
            {lines.map(card)}
          </section>
        ))}
      {circulars.map(({ month, title }) => (
        <a key={month} href={`${home}/follow-up?paper=circular&id=${month}`} className={WAY}>
          {title}
        </a>
      ))}
    </div>,
  )
}
