"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { type ReactElement, useOptimistic, useTransition } from "react"
import { Button } from "@/components/ui/button"
import { Callout } from "@/components/ui/panel"
import { PendingBar } from "@/components/ui/pending-bar"
import { CurrentPreview, PreviewScope } from "@/components/ui/preview-scope"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { RefusedFields } from "@/components/ui/refused-fields"
import { type ChangeInput, isOfPlace, WHATS } from "@/lib/workflows/late-change/schema"
import type { PlaceLine } from "@/lib/workflows/late-change/schema/lines"
import { JoinsFields } from "./joins-fields"
import { Kinds } from "./kinds"
import { MovesArea } from "./moves-area"
import { PersonFields } from "./person-fields"
import { PlaceFields } from "./place-fields"
import { Returns } from "./returns"
import type { ChangeFormProps, Choices } from "./types"
import { useReport } from "./use-report"

/** Where the meetings go, so that the same is done as was shown. */
const placesOf = (lines: readonly PlaceLine[]): ChangeInput["places"] =>
  Object.fromEntries(
    lines.flatMap(({ meetingId, is: { from, to, roomId } }) =>
      from === null || to === null ? [] : [[meetingId, { from, to, roomId }]],
    ),
  )

/** 临时变动: says what happened. Saving opens the review, which shows what follows. */
export function ChangeForm(props: ChangeFormProps): ReactElement {
  const { eventId, address, choices, moves } = props
  const t = useTranslations("lateChange")
  const refusalWords = useRefusalWords()
  const router = useRouter()
  const [waiting, start] = useTransition()
  // The address that is on its way. A second choice adds to it, and not to the one that is still shown.
  const [wanted, foresee] = useOptimistic(address)
  const what = WHATS.find((value) => value === wanted.what) ?? props.what
  const report = useReport({ quiet: true })
  const go = (next: Record<string, string>): void => {
    report.clear()
    start(() => {
      foresee(next)
      router.replace(`/events/${eventId}/change?${new URLSearchParams(next)}`, { scroll: false })
    })
  }
  const { requestId: _, ...asked } = wanted
  // The length and extent of a move from the board hold only for that meeting.
  const show = (next: Record<string, string>): void =>
    go(next.meetingId && next.meetingId !== asked.meetingId ? { what, ...next } : { ...asked, ...next })
  const choose = (next: Partial<Choices>): void => go({ ...address, choices: JSON.stringify({ ...choices, ...next }) })
  const save = (typed: object): void => {
    // The address holds what the schema reads: days, numbers and parts of the event as plain text.
    const happened = { scope: "event", ...wanted, ...typed } as never
    void report.run({ eventId, happened, ...choices, places: placesOf(moves?.places ?? []) })
  }
  const footer = (isReady: boolean, onClick?: () => void): ReactElement => (
    <div className="grid justify-items-start gap-2">
      {report.refusal ? (
        <p role="alert" className="m-0 text-[14px] text-seal">
          ⚠ {refusalWords(report.refusal)}
        </p>
      ) : null}
      <Button
        type={onClick ? "button" : "submit"}
        tone="primary"
        busy={report.busy || waiting}
        disabled={!isReady}
        onClick={onClick}
      >
        {t(props.isPublished ? "saveAndReview" : "save")}
      </Button>
    </div>
  )
  // The fields of another kind appear before the server has answered, which still speaks of the old one.
  const known = what === props.what ? props : { ...props, what, address: wanted, absence: null, moves: null }
  const isReturn = wanted.what === "return"
  return (
    <PreviewScope>
      <div aria-busy={waiting} className="grid gap-4">
        {waiting ? <PendingBar /> : null}
        <section className="grid gap-3 rounded-lg border border-line bg-white p-4">
          <Kinds {...props} kind={isReturn ? "return" : what} who={wanted.who} onChange={go} />
          {isReturn ? null : (
            <RefusedFields key={what} prefix="happened." refusal={report.refusal}>
              {what === "joins" ? (
                <JoinsFields {...known} footer={footer} onSave={save} />
              ) : isOfPlace(what) ? (
                <PlaceFields {...known} what={what} footer={footer} onShow={show} onSave={save} />
              ) : (
                <PersonFields
                  {...known}
                  wanted={wanted}
                  onChoose={choose}
                  footer={footer}
                  onShow={show}
                  onSave={save}
                />
              )}
            </RefusedFields>
          )}
        </section>
        {address.form ? <Callout tone="amber" title={t("joins.formExpired")} /> : null}
        {address.compared ? <Callout tone="amber" title={t("comparedInReview")} /> : null}
        {isReturn ? <Returns eventId={eventId} people={props.returnable} /> : null}
        {props.isUnknown && !waiting ? (
          <Callout tone="amber" title={t(address.requestId ? "request.gone" : "unknown")} />
        ) : null}
        {known.moves && !isReturn ? (
          <CurrentPreview button={waiting ? undefined : t("place.show")}>
            <MovesArea {...known} moves={known.moves} onChoose={choose}>
              {footer(known.moves.nowhere.length === 0, () => save({}))}
            </MovesArea>
          </CurrentPreview>
        ) : null}
      </div>
    </PreviewScope>
  )
}
