import { type NeighbourWords, neighbourWords } from "@/app/(office)/neighbours/words"
import { NoPage } from "@/app/p/[link]/column"
import { htmlPage } from "@/app/p/[link]/document"
import { Line, Send } from "@/components/session/itinerary/form-parts"
import { FactList } from "@/components/ui/fact-list"
import { Callout } from "@/components/ui/panel"
import { liaisonsOf } from "@/lib/integration/neighbours/queries/joint"
import { requestByToken } from "@/lib/integration/neighbours/queries/requests"
import { requestStamp, typedTimeOf } from "@/lib/integration/neighbours/rules/request-state"
import { ANSWERS } from "@/lib/integration/neighbours/schema/inputs"
import { toMinutes } from "@/lib/kernel/interval"
import type { Refusal } from "@/lib/kernel/outcome"
import { messageOfData } from "@/lib/kernel/sentence"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"

type Typed = Readonly<Record<string, string | undefined>>

const CARD = "rounded-lg border border-line bg-white px-4 py-3"
const FIELD = "min-h-11 w-full rounded-md border border-line bg-white px-2.5 text-[1em]"

function AnswerForm({ t, seen, typed }: { t: NeighbourWords["t"]; seen: string; typed: Typed }) {
  return (
    <form method="post" className={CARD}>
      <input type="hidden" name="seen" value={seen} />
      <fieldset className="m-0 mb-2 border-0 p-0">
        <legend className="p-0 font-semibold">{t("answer.question")}</legend>
        {ANSWERS.map((answer) => (
          <label key={answer} className="flex min-h-11 items-center gap-2">
            <input type="radio" name="answer" value={answer} required defaultChecked={typed.answer === answer} />
            {t(`answer.choices.${answer}`)}
          </label>
        ))}
      </fieldset>
      <fieldset className="m-0 mb-2 flex flex-wrap gap-2 border-0 p-0">
        <legend className="mb-1 p-0 text-[0.9em] text-ink-2">{t("answer.otherTime")}</legend>
        {(["day", "from", "to"] as const).map((name) => (
          <label key={name} className="block flex-1">
            <span className="mb-1 block text-[0.9em] text-ink-2">{t(`request.${name}`)}</span>
            <input type={name === "day" ? "date" : "time"} name={name} defaultValue={typed[name]} className={FIELD} />
          </label>
        ))}
      </fieldset>
      <Line name="note" label={t("answer.note")} value={typed.note ?? ""} max={200} />
      <Line name="answeredBy" label={t("answer.by")} value={typed.answeredBy ?? ""} max={50} required />
      <Send>{t("answer.send")}</Send>
    </form>
  )
}

/** A request for a leader's time, as the neighbour reads and answers it. A form that was refused comes back as it was typed. */
export async function answerPage(token: string, refused?: { refusal: Refusal; typed: Typed }): Promise<Response> {
  const [request, { t, locale, zone, office, when }] = await Promise.all([requestByToken(token), neighbourWords()])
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
  const values = Object.fromEntries(Object.entries(refused?.refusal ?? {}).map(([key, value]) => [key, String(value)]))
  const title = t("answer.title")
  return htmlPage(
    { title, status: refused ? 422 : 200 },
    <div className="flex flex-col gap-4 px-4 py-4">
      <h1 className="m-0 font-bold text-[1.3em]">{title}</h1>
      {refused && isOpen ? (
        <Callout tone="seal" title={messageOfData(wordsFor(locale, "refusals"), refused.refusal.code, values)} />
      ) : null}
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
    </div>,
  )
}
