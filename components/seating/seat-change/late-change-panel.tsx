"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { seatWords } from "@/components/seating/seat-map/seat-words"
import { Link } from "@/components/ui/link"
import { Panel } from "@/components/ui/panel"
import { useAction } from "@/components/ui/use-action"
import type { ChangeProposal, SeatChange } from "@/lib/seating/schema/change"
import { ChangeInput } from "./change-ask"
import { ChangeDone } from "./change-done"
import { ChangeItems } from "./change-items"
import { ChangeWays } from "./change-ways"
import { ClosedSeats } from "./closed-seats"
import { LeaveFields, type LeaveGrounds } from "./leave-fields"
import { LeaveStrip } from "./leave-strip"
import type { LateChangePanelProps } from "./panel-props"
import { useChange } from "./use-change"

const NO_GROUNDS: LeaveGrounds = { reason: "", approvedBy: "" }

/** 临时缺席调整: asks what happened to the selected people, and shows how many cards each solution moves. */
export function LateChangePanel(props: LateChangePanelProps) {
  const { eventId, planId, title, slot, people, seatOf, placeOf, participationIds, onChanging } = props
  const t = useTranslations("seatChange")
  const venues = useTranslations("venues")
  const { view, closed } = slot
  const { change, nothing, waiting, say, clear } = useChange(view?.change ?? null)
  const [done, setDone] = useState<ChangeProposal | null>(null)
  const [grounds, setGrounds] = useState(NO_GROUNDS)
  // Whoever has become absent is no longer among the people.
  const [formerNames, setFormerNames] = useState<ReadonlyMap<string, string>>(new Map())
  const apply = useAction(slot.actions.apply)
  const reopen = useAction(slot.actions.reopen, { done: (value) => t("closed.done", value) })
  const fresh = !nothing && !waiting && view !== null && JSON.stringify(view.change) === JSON.stringify(change)
  const ask = (next: SeatChange): void => {
    setDone(null)
    say(next)
  }
  const use = async (proposal: ChangeProposal): Promise<void> => {
    onChanging(true)
    const shown = proposal.cards.map((card) => ({ ...card }))
    const outcome = await apply.run({ eventId, planId, change, method: proposal.method, shown, ...grounds })
    if (outcome?.ok) {
      setFormerNames(new Map(shown.map(({ participationId }) => [participationId, name(participationId)])))
      setDone(proposal)
      setGrounds(NO_GROUNDS)
      clear()
    } else onChanging(false)
  }
  const mended = (seatId: string) => reopen.run({ eventId, planId, seatIds: [seatId] })
  const name = (id: string): string => people.get(id)?.shownName ?? formerNames.get(id) ?? ""
  const absent = new Set(change.absent)
  const leaving = slot.onLeave.filter((id) => placeOf.has(id) && !absent.has(id))
  const hasSelection = participationIds.length > 0 || Boolean(props.seatId)
  if (!hasSelection && nothing && !done && leaving.length === 0 && closed.length === 0) return null
  return (
    <Panel title={t("title")}>
      <LeaveStrip
        names={leaving.map(name)}
        onChoose={() => ask({ ...change, absent: [...change.absent, ...leaving] })}
      />
      <div className="border-line-2 border-b px-4 py-3">
        <ChangeInput {...props} {...{ closed, change }} onMended={mended} onChange={ask} />
        {slot.pageData && participationIds.length === 1 ? (
          <Link
            href={`/events/${eventId}/change?who=${participationIds[0]}`}
            className="mt-2 inline-flex min-h-7 items-center text-[14px] text-blue"
          >
            {t("everywhere")}
          </Link>
        ) : null}
      </div>
      {nothing ? null : <ChangeItems {...{ change, name, seatOf }} onChange={ask} onClear={clear} />}
      {!nothing && view?.leave ? <LeaveFields leave={view.leave} grounds={grounds} onChange={setGrounds} /> : null}
      {done ? <ChangeDone {...{ title, name, seatOf }} proposal={done} onHide={() => setDone(null)} /> : null}
      <div aria-live="polite">
        {nothing ? null : fresh ? (
          <ChangeWays {...{ title, view, name, seatOf }} busy={apply.busy} onUse={use} />
        ) : (
          <p className="m-0 px-4 py-3 text-[14px] text-ink-2">{t("trying")}</p>
        )}
      </div>
      <ClosedSeats
        seats={closed.flatMap((id) => {
          const seat = seatOf.get(id)
          return seat ? [{ id, words: seatWords(venues, seat) }] : []
        })}
        busy={reopen.busy}
        onMended={mended}
      />
    </Panel>
  )
}
