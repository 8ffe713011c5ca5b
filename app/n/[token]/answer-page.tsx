import type { RefusedForm, Typed } from "@/app/_link/answer-form"
import { NoPage } from "@/app/_link/column"
import { htmlPage } from "@/app/_link/document"
import { linkPage } from "@/app/_link/frame"
import { CARD } from "@/app/_link/parts"
import { type NeighbourWords, neighbourWords } from "@/app/(office)/neighbours/words"
import { FactList } from "@/components/ui/fact-list"
import { DayOrTime, Hidden, Line, Send, Tick } from "@/components/ui/link-fields"
import { LinkForm } from "@/components/ui/link-form"
import { Callout } from "@/components/ui/panel"
import { liaisonsOf } from "@/lib/integration/neighbours/queries/joint"
import { requestByToken } from "@/lib/integration/neighbours/queries/requests"
import { requestStamp, typedTimeOf } from "@/lib/integration/neighbours/rules/request-state"
import { ANSWERS } from "@/lib/integration/neighbours/schema/inputs"
import { toMinutes } from "@/lib/kernel/interval"
import { clock } from "@/lib/platform/clock"

function AnswerForm({ t, seen, typed }: { t: NeighbourWords["t"]; seen: string; typed: Typed }) {
  return (
    <LinkForm name="answer" className={CARD}>
      <Hidden values={{ seen }} />
      <fieldset className="m-0 mb-2 border-0 p-0">
        <legend className="p-0 font-semibold">
          {t("answer.question")}
          <span aria-hidden="true" className="required-star" />
        </legend>
        {ANSWERS.map((answer) => (
          <Tick key={answer} isOneOf name="answer" value={answer} isTicked={typed.answer === answer}>
            {t(`answer.choices.${answer}`)}
          </Tick>
        ))}
      </fieldset>
      <fieldset className="m-0 mb-2 flex flex-wrap gap-2 border-0 p-0">
        <legend className="mb-1 p-0 text-[0.9em] text-ink-2">{t("answer.otherTime")}</legend>
        {(["day", "from", "to"] as const).map((name) => (
          <div key={name} className="flex-1">
            <DayOrTime
              type={name === "day" ? "date" : "time"}
              name={name}
              label={t(`request.${name}`)}
              value={typed[name]}
            />
          </div>
        ))}
      </fieldset>
      <Line name="note" label={t("answer.note")} value={typed.note ?? ""} max={200} />
      <Line name="answeredBy" label={t("answer.by")} value={typed.answeredBy ?? ""} max={50} required />
      <Send>{t("answer.send")}</Send>
    </LinkForm>
  )
}

/** A request for a leader's time, as the neighbour reads and answers it. A form that was refused comes back as it was typed. */
export async function answerPage(token: string, refused?: RefusedForm): Promise<Response> {
  const [request, { t, zone, office, when }] = await Promise.all([requestByToken(token), neighbourWords()])
  if (!request) {
    const title = t("answer.gone")
    return htmlPage({ title, status: 404 }, <NoPage title={title}>{t("answer.goneBody")}</NoPage>)
  }
  const { time, state, proposed, place, meetingId, neighbourId } = request
  const all = meetingId ? await liaisonsOf(meetingId) : []
  const liaisons = all.some((liaison) => liaison.neighbourId === neighbourId) ? all : []
  const facts: [string, string][] = [
    [t("answer.from"), `${office} ${request.askedByName}`],
    [t("answer.to"), request.neighbourName],
    [t("request.leader"), request.leaderName],
    [t("request.matter"), request.matter],
    [t("busy.when"), time ? when(time) : ""],
    [t("answer.place"), time ? place : ""],
    [t("liaison"), liaisons.map(({ unit, name, phone }) => `${unit || office} ${name} ${phone}`.trim()).join("\n")],
  ]
  const isOpen = time !== null && time.to > toMinutes(clock.now())
  const isAnswered = state === "yes" || state === "no" || state === "other"
  const given: Typed = {
    answeredBy: request.answeredBy,
    ...(isAnswered && { answer: state, note: request.answerNote }),
    ...(state === "other" && proposed && typedTimeOf(proposed, zone)),
  }
  return linkPage(
    {
      home: `/n/${token}`,
      title: t("answer.title"),
      back: null,
      refused: isOpen ? refused?.words : undefined,
      status: refused ? 422 : 200,
    },
    <>
      {isAnswered && !refused ? (
        <Callout tone="pine" title={t(`answer.given.${state}`, { time: proposed ? when(proposed) : "" })}>
          {isOpen ? t("answer.mayChange") : null}
        </Callout>
      ) : null}
      {state === "askAgain" && isOpen && !refused ? <Callout tone="amber" title={t("answer.askAgain")} /> : null}
      {isOpen ? null : <Callout tone="amber" title={t(time ? "answer.over" : "answer.calledOff")} />}
      <div className={CARD}>
        <FactList rows={facts.filter(([, value]) => value !== "")} />
      </div>
      {isOpen ? <AnswerForm t={t} seen={requestStamp(request)} typed={refused?.typed ?? given} /> : null}
    </>,
  )
}
