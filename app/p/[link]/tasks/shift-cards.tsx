import type { ReactNode } from "react"
import { ProblemBox } from "@/app/_link/problem-box"
import { PostForm } from "@/components/session/itinerary/post-form"
import { Badge } from "@/components/ui/badge"
import { Fold, PLAIN_BUTTON, Send } from "@/components/ui/link-fields"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { periodLabel } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import type { OwnRota, OwnShift } from "@/lib/session/shifts/queries/own"
import { openPlaces, shiftStamp } from "@/lib/session/shifts/rules/conflicts"
import type { Sheet, SheetItem } from "./task-cards"

function ShiftFacts({ shift, words: { locale }, zone }: Sheet & { shift: OwnShift }): ReactNode {
  const { from, to, place, others, instructions } = shift
  const withWhom = others.length > 0 && wordsFor(locale, "shifts")("own.with", { names: listed(others, locale) })
  return (
    <div className="mb-2">
      <p className="m-0">{periodLabel(fromMinutes(from), fromMinutes(to), zone, locale)}</p>
      <p className="m-0 text-[0.9em] text-ink-2">{[place, withWhom].filter(Boolean).join(" · ")}</p>
      {instructions ? <p className="m-0 whitespace-pre-line text-[0.9em]">{instructions}</p> : null}
    </div>
  )
}

function ShiftCard({ shift, ...sheet }: Sheet & { shift: OwnShift }): ReactNode {
  const { link, words, problems } = sheet
  const t = wordsFor(words.locale, "shifts")
  const work = { shiftId: shift.id }
  return (
    <section id={`work-${shift.id}`} className="border-line-2 border-t pt-3">
      <h2 className="m-0 font-semibold text-[1em]">
        {t("own.title", { post: shift.post })}{" "}
        {shift.from <= toMinutes(clock.now()) ? <Badge tone="blue">{t("own.now")}</Badge> : null}{" "}
        {shift.isConfirmed ? (
          <Badge tone="pine" mark>
            {t("own.confirmed")}
          </Badge>
        ) : null}
      </h2>
      <ShiftFacts shift={shift} {...sheet} />
      <div className="flex flex-col gap-2">
        {shift.isConfirmed ? null : (
          <PostForm link={link} name="confirm-shifts" fields={{ ...work, seen: shiftStamp([shift]) }}>
            <Send>{t("own.confirm")}</Send>
          </PostForm>
        )}
        {shift.opensDesk ? (
          <a href={`/p/${link}/desk`} className={PLAIN_BUTTON}>
            {t("own.desk")}
          </a>
        ) : null}
        <ProblemBox {...{ link, words, work, problems }} />
        {shift.mayGiveBack ? (
          <Fold title={t("own.giveBack")}>
            <PostForm link={link} name="give-back-shift" fields={work}>
              <Send isPlain>{t("own.giveBackSure")}</Send>
            </PostForm>
          </Fold>
        ) : null}
      </div>
    </section>
  )
}

export const shiftItems = ({ shifts }: OwnRota, sheet: Sheet): SheetItem[] =>
  shifts.map((shift) => ({ at: shift.from, node: <ShiftCard key={shift.id} shift={shift} {...sheet} /> }))

/** The shifts that a helper may take. */
export function OpenShifts({ rota: { open }, ...sheet }: Sheet & { rota: OwnRota }): ReactNode {
  const t = wordsFor(sheet.words.locale, "shifts")
  if (!open) return null
  return (
    <section id="open-shifts" className="mt-2 flex flex-col gap-3">
      <h2 className="m-0 font-semibold text-[1.1em]">{t("own.open")}</h2>
      {open.length === 0 ? <p className="m-0 text-ink-2">{t("own.noneOpen")}</p> : null}
      {open.map((shift) => (
        <div key={shift.id} className="border-line-2 border-t pt-3">
          <h3 className="m-0 font-semibold text-[1em]">
            {shift.post} <Badge>{t("own.places", { count: openPlaces(shift) })}</Badge>
          </h3>
          <ShiftFacts shift={shift} {...sheet} />
          <PostForm link={sheet.link} name="take-shift" fields={{ shiftId: shift.id }}>
            <Send isPlain>{t("own.take")}</Send>
          </PostForm>
        </div>
      ))}
    </section>
  )
}
