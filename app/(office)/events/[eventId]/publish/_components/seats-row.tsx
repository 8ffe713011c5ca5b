"use client"

import { useLocale, useTranslations } from "next-intl"
import { SelectField } from "@/components/ui/field"
import type { Locale } from "@/lib/kernel/locale"
import { dayLabel } from "@/lib/kernel/zoned"
import { seatWords } from "@/lib/session/itineraries/rules/change-words"
import type { ChangeInput } from "@/lib/workflows/late-change/schema"
import type { SeatsLine } from "@/lib/workflows/late-change/schema/lines"
import { StripView } from "../../change/_components/row-strip"

type Props = {
  line: SeatsLine
  zone: string
  /** Undefined: as proposed. */
  onMethod: (meetingId: string, method?: ChangeInput["seats"][string]) => void
  onCompare: (meetingId: string) => void
}

/** The seats of one meeting: a tick, the cards, the row before and after, and other ways of changing them. */
export function SeatsRow({ line, zone, onMethod, onCompare }: Props) {
  const t = useTranslations("lateChange")
  const change = useTranslations("seatChange")
  const seatNames = useTranslations("changes")
  const locale = useLocale() as Locale
  const { meetingId, title, startsAt, method, cards, strip, follows, others } = line
  const day = startsAt === null ? "" : dayLabel(new Date(startsAt), zone, locale)
  if (follows !== null)
    return (
      <p className="m-0">
        <b className="font-medium">{title}</b> <span className="text-[14px] text-ink-2">{day}</span>{" "}
        <span className="text-ink-2">{t("follows", { title: follows })}</span>
      </p>
    )
  if (method === "print")
    return (
      <p className="m-0">
        <b className="font-medium">{title}</b> <span className="text-[14px] text-ink-2">{day}</span>{" "}
        <span className="text-[14px] text-ink-2">{t("printed", { count: cards.length })}</span>
      </p>
    )
  const moved = cards.filter(({ from, to }) => from && to).length
  const made = cards.filter(({ from }) => !from).length
  return (
    <>
      <div className="flex flex-wrap items-baseline gap-x-3 gap-y-1">
        <label className="inline-flex min-h-7 items-center gap-2">
          <input
            type="checkbox"
            className="h-4 w-4 accent-seal"
            checked={method !== "none"}
            aria-label={t("use", { title })}
            onChange={(event) => onMethod(meetingId, event.target.checked ? undefined : "none")}
          />
          <b className="font-medium">{title}</b> <span className="text-[14px] text-ink-2">{day}</span>
        </label>
        <span className="text-[14px] text-ink-2">
          {method === "none"
            ? t("kept")
            : cards.length === 0
              ? t("closedOnly")
              : t("cards", { moved, made, removed: cards.length - moved - made })}
        </span>
        {method === "none" || others.length > 0 ? null : (
          <button
            type="button"
            className="ml-auto min-h-7 border-0 bg-transparent p-0 text-[14px] text-blue underline"
            aria-label={`${t("compare")}: ${title}`}
            onClick={() => onCompare(meetingId)}
          >
            {t("compare")}
          </button>
        )}
      </div>
      {others.length > 0 ? (
        <SelectField
          hideLabel
          label={t("method", { title })}
          value={method}
          onChange={(event) => onMethod(meetingId, event.target.value as typeof method)}
          className="mt-1 max-w-xs"
        >
          {others.map((proposal) => (
            <option key={proposal.method} value={proposal.method}>
              {t("methodCards", { method: change(`methods.${proposal.method}`), cards: proposal.cards })}
            </option>
          ))}
        </SelectField>
      ) : null}
      {cards.map(({ participationId, name, from, to }) =>
        to && !from ? (
          <p key={participationId} className="m-0 pl-6 text-[14px]">
            {t("newSeat", { name, seat: seatWords(to, seatNames) })}
          </p>
        ) : null,
      )}
      {strip ? <StripView strip={strip} label={title} /> : null}
    </>
  )
}
