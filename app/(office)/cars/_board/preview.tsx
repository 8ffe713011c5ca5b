"use client"

import { useTranslations } from "next-intl"
import { Button } from "@/components/ui/button"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { useList } from "@/components/ui/use-list"
import { peopleTold } from "@/lib/cars/cars/rules/arrangements"
import { rideChanges, type Seat, tripChanges } from "@/lib/cars/cars/rules/effects"
import { whyNotPosed } from "@/lib/cars/cars/rules/problem"
import { keyOf, tripOf, unservedOn } from "@/lib/cars/cars/rules/rides"
import { placeName } from "@/lib/cars/cars/rules/roads"
import { LeftWithout } from "./left-without"
import { PLAIN_LIST, SidePanel } from "./side"
import type { Desk, Pending } from "./use-desk"
import { useBoardWords } from "./use-words"
import { WaitOffers } from "./wait-offer"
import { DraftWarnings } from "./warnings"

export function Searching({ desk, progress }: { desk: Desk; progress: number }) {
  const t = useTranslations("cars")
  return (
    <SidePanel title={t("board.searching")}>
      <progress className="w-full" value={progress} aria-label={t("board.searching")} />
      <div className="flex flex-wrap gap-2">
        <Button onClick={desk.stopSearch}>{t("board.stop")}</Button>
        <Button onClick={desk.drop}>{t("board.drop")}</Button>
      </div>
    </SidePanel>
  )
}

/** The riders sit in the car for another time than before, or from another place, so their arrival cannot be told from their start. */
const takesOtherTime = (before: Seat, after: Seat): boolean =>
  before.pickUp.placeId !== after.pickUp.placeId ||
  before.dropOff.at - before.pickUp.at !== after.dropOff.at - after.pickUp.at

/** What a change touches, who is told of it, or why it cannot be made. */
export function Preview({ desk, pending }: { desk: Desk; pending: Pending }) {
  const { kind, draft, refusal } = pending
  const t = useTranslations("cars")
  const list = useList()
  const refusalWords = useRefusalWords()
  const { plan, day } = desk.board
  const words = useBoardWords(desk.board)
  const cancel = <Button onClick={desk.drop}>{t("board.drop")}</Button>
  if (refusal)
    return (
      <SidePanel title={t("board.whyNot")} tone="seal">
        <p className="m-0">{refusalWords(refusal)}</p>
        {cancel}
      </SidePanel>
    )
  const rides = rideChanges(plan, draft)
  const left = kind === "auto" ? unservedOn(plan, day).filter((ride) => !tripOf(draft.put, ride)) : []
  const hindrances = left.flatMap((ride) => {
    const hindrance = whyNotPosed(plan, ride)
    return hindrance ? t("board.hindered", { who: words.who(ride.requestId), why: refusalWords(hindrance) }) : []
  })
  const voided = plan.trips.filter(({ id }) => draft.cancel.includes(id)).map(({ ticket }) => ticket)
  const people = peopleTold(plan, draft).map(({ name }) => name)
  const isEmpty = tripChanges(plan, draft).length === 0 && !draft.outage
  const { outage } = draft
  const stranded = outage
    ? draft.put.flatMap(({ stops }) => stops.filter((stop) => stop.brokenOff && stop.kind === "DROP_OFF"))
    : []
  const subject = [...plan.vehicles, ...plan.drivers].find(({ id }) => id === outage?.subjectId)
  return (
    <SidePanel title={t(`changes.${kind}`)} tone="pine">
      {outage && subject ? (
        <p className="m-0 font-medium">
          {t("outage.line", { name: subject.name, from: words.time(outage.from), to: words.time(outage.to) })}
        </p>
      ) : null}
      <DraftWarnings desk={desk} plan={plan} draft={draft} />
      {stranded.map(({ requestId, leg, placeId }) => (
        <p key={keyOf({ requestId, leg })} className="m-0">
          {t("outage.brokenOff", { who: words.who(requestId), place: placeName(plan, placeId) })}
        </p>
      ))}
      {draft.waitsFor ? <p className="m-0">{t("waiting.changes", { who: words.who(draft.waitsFor) })}</p> : null}
      {rides.length === 0 ? (
        <p className="m-0">{t(isEmpty ? "board.nothingToChange" : "board.noRiderTouched")}</p>
      ) : null}
      <ul className={PLAIN_LIST}>
        {rides.map(({ before, after, ...key }) => (
          <li key={keyOf(key)} className={after ? undefined : "text-seal"}>
            <b>{words.who(key.requestId)}</b> {key.leg === "BACK" ? `${t("legs.BACK")} ` : ""}
            {before ? `${words.seat(before)} → ` : ""}
            {after ? words.seat(after) : t("states.unserved")}
            {before && after && takesOtherTime(before, after)
              ? ` · ${t("board.arrives", { time: words.time(after.dropOff.at) })}`
              : ""}
          </li>
        ))}
      </ul>
      {left.length > 0 ? (
        <p className="m-0 text-seal">
          {t("board.left", { names: list([...new Set(left.map(({ requestId }) => words.who(requestId)))]) })}
        </p>
      ) : null}
      {[...new Set(hindrances)].map((text) => (
        <p key={text} className="m-0">
          {text}
        </p>
      ))}
      {kind === "auto" && !draft.waitsFor ? <WaitOffers desk={desk} draft={draft} /> : null}
      {["auto", "outage", "delay"].includes(kind) ? <LeftWithout desk={desk} pending={pending} /> : null}
      {voided.length > 0 ? <p className="m-0 text-ink-2">{t("board.voided", { tickets: list(voided) })}</p> : null}
      {people.length > 0 ? (
        <p className="m-0 text-ink-2">{t("board.tells", { count: people.length, names: list(people) })}</p>
      ) : null}
      <div className="sticky bottom-0 flex flex-col gap-2.5 bg-white py-2">
        {isEmpty ? null : (
          <Button tone="primary" busy={desk.isBusy} onClick={() => desk.carryOut(draft)}>
            {t(people.length > 0 ? "board.confirmAndTell" : "board.confirm")}
          </Button>
        )}
        {desk.takeBack ? <Button onClick={desk.takeBack}>{t("board.takeWayBack")}</Button> : null}
        {cancel}
      </div>
    </SidePanel>
  )
}
