import { useLocale, useTranslations } from "next-intl"
import type { ReactElement, ReactNode } from "react"
import { Panel } from "@/components/ui/panel"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { textIn } from "@/lib/kernel/worded"
import { shortDay } from "@/lib/kernel/zoned"
import type { CardChange } from "@/lib/workflows/late-change/rules/card-changes"
import type { Cover } from "@/lib/workflows/late-change/rules/covers"
import { CardMoves } from "./record-cards"

const ROW = "border-line-2 border-b px-4 py-2.5 last:border-b-0"

function CardChanges({ changes, zone }: { changes: readonly CardChange[]; zone: string }): ReactElement {
  const t = useTranslations("lateChange.result")
  const locale = useLocale() as Locale
  return (
    <Panel title={t("cards")}>
      {changes.map(({ sessions, ...moves }) => {
        const titles = sessions.map(({ title, startsAt }) =>
          startsAt ? t("session", { title, day: shortDay(new Date(startsAt), zone, locale) }) : title,
        )
        return (
          <div key={sessions[0]?.meetingId} className={ROW}>
            <p className="m-0 font-medium">{listed(titles, locale)}</p>
            <CardMoves {...moves} label={listed(titles, locale)} folded={moves.strip !== null} />
          </div>
        )
      })}
    </Panel>
  )
}

function Covers({ covers }: { covers: readonly Cover[] }): ReactElement {
  const t = useTranslations("lateChange.result")
  const locale = useLocale()
  return (
    <Panel title={t("covers")}>
      <dl className="m-0">
        {covers.map(({ id, name, standIn }) => (
          <div key={id} className={`${ROW} flex justify-between gap-4`}>
            <dt className="min-w-0 break-words">{textIn(name, locale)}</dt>
            <dd className="m-0 shrink-0">{standIn?.name ?? t("vacant")}</dd>
          </div>
        ))}
      </dl>
      <p className="m-0 border-line-2 border-t px-4 py-2.5 text-[14px] text-ink-2">{t("coversHint")}</p>
    </Panel>
  )
}

type Props = { calls: ReactNode; cards: readonly CardChange[]; covers: readonly Cover[]; zone: string }

/** What is to be done after a change: whom to ring and the text for the group, and beside them the cards and the stand-ins. */
export function ChangeResult({ calls, cards, covers, zone }: Props): ReactElement {
  return (
    <div className="flex flex-col items-stretch gap-4 empty:hidden lg:flex-row lg:items-start lg:[&>*]:min-w-0 lg:[&>*]:flex-1">
      {calls}
      {cards.length + covers.length > 0 ? (
        <div className="flex min-w-0 flex-col gap-4">
          {covers.length > 0 ? <Covers covers={covers} /> : null}
          {cards.length > 0 ? <CardChanges changes={cards} zone={zone} /> : null}
        </div>
      ) : null}
    </div>
  )
}
