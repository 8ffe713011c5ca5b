"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { type ReactElement, useOptimistic, useState, useTransition } from "react"
import { EmptyState } from "@/components/ui/panel"
import { PendingBar } from "@/components/ui/pending-bar"
import { CurrentPreview, PreviewScope } from "@/components/ui/preview-scope"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { RefusedFields } from "@/components/ui/refused-fields"
import { useAction } from "@/components/ui/use-action"
import { withTypedName } from "@/lib/workflows/late-change/rules/typed-name"
import { type ChangeInput, isOfPlace, WHATS } from "@/lib/workflows/late-change/schema"
import type { ChangeLines, PlaceLine } from "@/lib/workflows/late-change/schema/lines"
import { forgetEnteredPerson } from "../entered-person"
import { Area } from "./area"
import { HappenedFields } from "./happened"
import { type TypedWords, typedFor } from "./happened-fields"
import { Kinds } from "./kinds"
import { PlacesArea } from "./places-area"
import { PreviewAreas } from "./preview-areas"
import { Returns } from "./returns"
import { SeatsArea } from "./seats-area"
import { SumPanel } from "./sum-panel"
import type { ChangeDeskProps, Choices } from "./types"
import { useSeveral } from "./use-several"

const NO_WORDS: TypedWords = {
  reason: "",
  approvedBy: "",
  name: "",
  post: "",
  phone: "",
  email: "",
  diet: "",
  accessNeeds: "",
}

const initialWords = ({ address, details }: ChangeDeskProps): TypedWords => ({
  ...NO_WORDS,
  phone: details?.phone ?? address.phone ?? "",
  email: details?.email ?? "",
  diet: details?.diet ?? "",
  accessNeeds: details?.accessNeeds ?? "",
})

/** 临时变动: who, what and which meetings on top; below it everything that is touched, and one confirmation. */
export const ChangeDesk = (props: ChangeDeskProps): ReactElement => (
  <PreviewScope>
    <Desk {...props} />
  </PreviewScope>
)

function Desk(props: ChangeDeskProps) {
  const { eventId, zone, what, address, choices, details, confirm } = props
  const t = useTranslations("lateChange")
  const several = useSeveral()
  const refusalWords = useRefusalWords()
  const router = useRouter()
  const [waiting, start] = useTransition()
  // The address that is on its way. A second choice adds to it, and not to the one that is still shown.
  const [wanted, foresee] = useOptimistic(address)
  const fields = fieldsOf(props, wanted)
  const [words, setWords] = useState<TypedWords>(() => initialWords(props))
  const typed = what === "substitute" ? words.name : ""
  const preview = props.preview && {
    ...props.preview,
    lines: withTypedName(props.preview.lines, t("substitute.unnamed"), typed),
  }
  const action = useAction(confirm, {
    done: t("confirmed"),
    quiet: true,
    onDone: ({ changeId }) => {
      if (details) forgetEnteredPerson(eventId)
      router.push(`/events/${eventId}/change/${changeId}`)
      // The sidebar shows the event's days, and navigation keeps its layout.
      if (what === "days") router.refresh()
    },
  })
  const go = (next: Record<string, string>): void => {
    action.clear()
    start(() => {
      foresee(next)
      router.replace(`/events/${eventId}/change?${new URLSearchParams(next)}`, { scroll: false })
    })
  }
  const choose = (next: Partial<Choices>, more: Record<string, string> = {}): void =>
    go({ ...address, choices: JSON.stringify({ ...choices, ...next }), ...more })
  const answer = (key: string, value: string): void => choose({ answers: { ...choices.answers, [key]: value } })
  const seatBy = (meetingId: string, method?: Choices["seats"][string]): void => {
    const { [meetingId]: _, ...others } = choices.seats
    choose({ seats: method ? { ...others, [meetingId]: method } : others })
  }
  const send = (publish: boolean, ahead = ""): void => {
    if (!preview) return
    // The address holds what the schema reads: days, numbers and parts of the event as plain text.
    const happened = { ...address, details, ...typedFor(what, words), ...preview.substitute } as never
    const { shown, lines } = preview
    void action
      .run({ eventId, happened, ...choices, places: placesOf(lines.places), shown, publish, ahead })
      .then((outcome) => outcome?.ok === false && outcome.refusal.code === "change_looks_different" && router.refresh())
  }
  const renew = waiting || what === "rank" ? undefined : t("joins.show")
  const recipients = preview?.lines.told
  const mailed = (recipients?.mailed ?? 0) + Number(recipients?.mailsNewcomer === true && words.email.trim() !== "")
  const isReturn = wanted.what === "return"
  const kinds = <Kinds {...props} kind={isReturn ? "return" : fields.what} who={wanted.who} onChange={go} />
  if (isReturn)
    return (
      <>
        <section className="mb-4 rounded-lg border border-line bg-white p-4">{kinds}</section>
        <Returns eventId={eventId} people={props.returnable} />
      </>
    )
  return (
    <div aria-busy={waiting}>
      {waiting ? <PendingBar /> : null}
      <section className="mb-4 grid gap-3 rounded-lg border border-line bg-white p-4">
        {kinds}
        <RefusedFields prefix="happened." refusal={action.refusal}>
          <HappenedFields {...fields} wanted={wanted} key={fields.what} words={words} onWords={setWords} onShow={go} />
        </RefusedFields>
        {address.form ? <p className="m-0 text-sm">{t(details ? "joins.fromForm" : "joins.formExpired")}</p> : null}
      </section>
      {!preview ? (
        <EmptyState
          title={t(
            props.asked ? (address.requestId ? "request.gone" : "unknown") : isOfPlace(what) ? "startPlace" : "start",
          )}
        />
      ) : what !== "joins" && touchesNothing(preview.lines) ? (
        <CurrentPreview button={renew}>
          <EmptyState title={t("nothing")} />
        </CurrentPreview>
      ) : (
        <CurrentPreview button={renew}>
          <div className="grid items-start gap-4 lg:grid-cols-[minmax(0,1fr)_18rem]">
            <PreviewAreas
              what={what}
              preview={preview}
              onChoose={answer}
              places={<PlacesArea {...props} lines={preview.lines} onPrefer={(prefer) => choose({ prefer })} />}
            >
              {preview.lines.seats.length > 0 ? (
                <SeatsArea
                  lines={preview.lines.seats}
                  zone={zone}
                  onMethod={seatBy}
                  onCompare={(compared) => choose({}, { compared })}
                />
              ) : null}
              <Area title={t("areas.told")} count={preview.lines.told.count}>
                {recipients?.count ? t("toldSome", several(recipients)) : t("toldNone")}
                {recipients?.count ? <p className="m-0 text-[14px] text-ink-2">{t("toldHow", { mailed })}</p> : null}
              </Area>
            </PreviewAreas>
            <SumPanel
              {...props}
              lines={preview.lines}
              mailed={mailed}
              refused={action.refusal && refusalWords(action.refusal)}
              isHeldUp={action.refusal?.code === "change_not_ready"}
              busy={action.busy || waiting}
              onSend={send}
            />
          </div>
        </CurrentPreview>
      )}
    </div>
  )
}

/** The fields of another kind appear before the server has answered: what is typed into the old ones would go with them. */
function fieldsOf(props: ChangeDeskProps, wanted: ChangeDeskProps["address"]): ChangeDeskProps {
  const what = WHATS.find((value) => value === wanted.what) ?? props.what
  if (what === props.what) return props
  return { ...props, what, address: wanted, preview: wanted.who && !props.preview?.request ? props.preview : null }
}

const touchesNothing = ({ meetings, nowhere, answers }: ChangeLines): boolean =>
  meetings.length + nowhere.length === 0 && answers.every(({ lines }) => lines.length === 0)

/** Where the meetings go, so that the same is done as was shown. */
const placesOf = (lines: readonly PlaceLine[]): ChangeInput["places"] =>
  Object.fromEntries(
    lines.flatMap(({ meetingId, is: { from, to, roomId } }) =>
      from === null || to === null ? [] : [[meetingId, { from, to, roomId }]],
    ),
  )
