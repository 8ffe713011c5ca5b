"use client"

import { useTranslations } from "next-intl"
import type { ReactElement, ReactNode } from "react"
import { Badge } from "@/components/ui/badge"
import { Panel } from "@/components/ui/panel"
import { findConflict, hasHolder, isLive, openPlaces } from "@/lib/session/shifts/rules/conflicts"
import type { RotaShift } from "@/lib/session/shifts/schema"
import type { RotaPage } from "@/lib/session/shifts/schema/page"
import { useRotaWords } from "./use-rota-words"

type RowProps = { name: string; aside?: string; children: ReactNode }

const Row = ({ name, aside, children }: RowProps): ReactElement => (
  <div className="flex flex-col gap-1 border-line-2 border-b px-4 py-2 last:border-b-0 md:flex-row md:gap-4">
    <div className="md:w-44 md:shrink-0">
      <h2 className="m-0 font-semibold text-base">{name}</h2>
      {aside ? <p className="m-0 text-ink-2 text-sm">{aside}</p> : null}
    </div>
    <div className="flex min-w-0 flex-1 flex-col gap-1 text-sm">{children}</div>
  </div>
)

/** The open places, then everybody's shifts and times away. */
export function ByPerson({ page }: { page: RotaPage }): ReactElement {
  const t = useTranslations("shifts")
  const words = useRotaWords(page)
  const { facts, people, now, isSent } = page
  const shifts = facts.shifts.filter(({ cancelled }) => !cancelled)
  const short = shifts.filter((shift) => isLive(shift, now) && openPlaces(shift) > 0)
  const line = (shift: RotaShift, state: ReactNode): ReactElement => (
    <p key={shift.id} className="m-0">
      {[words.period(shift), shift.post, shift.place].filter(Boolean).join(" · ")} {state}
    </p>
  )
  const stateOf = (shift: RotaShift, id: string): ReactNode => {
    if (!isLive(shift, now)) return <Badge>{t("card.over")}</Badge>
    const conflict = findConflict(facts, id, shift)
    if (conflict) return <span className="text-seal">● {words.cause(conflict)}</span>
    if (shift.holders.some((holder) => holder.id === id && holder.confirmed))
      return (
        <Badge tone="pine" mark>
          {t("card.confirmed")}
        </Badge>
      )
    return isSent ? <Badge>{t("card.unconfirmed")}</Badge> : null
  }
  return (
    <Panel>
      {short.length > 0 ? (
        <Row name={t("people.open")}>
          {short.map((shift) =>
            line(
              shift,
              <Badge tone="amber" mark>
                {t("people.short", { count: openPlaces(shift) })}
              </Badge>,
            ),
          )}
        </Row>
      ) : null}
      {people.map(({ id, name }) => (
        <Row key={id} name={name} aside={t("helpers.hours", { hours: words.hoursWorked(id) })}>
          {shifts.filter((shift) => hasHolder(shift, id)).map((shift) => line(shift, stateOf(shift, id)))}
          {facts.engagements.get(id)?.map((other) => (
            <p key={`${other.kind} ${other.id} ${other.from}`} className="m-0 text-ink-2">
              {words.period(other)} · {words.cause(other)}
            </p>
          ))}
        </Row>
      ))}
    </Panel>
  )
}
