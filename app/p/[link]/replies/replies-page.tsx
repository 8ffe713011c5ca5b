import type { ReactNode } from "react"
import { answerForm, type RefusedForm, type Typed, typedIn } from "@/app/_link/answer-form"
import { gonePage } from "@/app/_link/document"
import { linkPage } from "@/app/_link/frame"
import { LINK } from "@/app/_link/parts"
import { optionsFor } from "@/components/ui/field-group"
import { Choice, Fold, Hidden, LongText, marksOf, Send } from "@/components/ui/link-fields"
import { LinkForm } from "@/components/ui/link-form"
import { ownHandlings } from "@/lib/deputies/replies/queries/own"
import { replyVersion } from "@/lib/deputies/replies/rules/scan"
import { handlingFacts, promiseFacts, replyFacts, reportFacts } from "@/lib/deputies/replies/rules/shown"
import { awaitsRatingBy, ratableBy, stateOf } from "@/lib/deputies/replies/rules/state"
import { itemText, replyTitle } from "@/lib/deputies/replies/rules/words"
import type { Handling, Rated, SignerActor } from "@/lib/deputies/replies/schema/handling"
import { ratingInput } from "@/lib/deputies/replies/schema/inputs"
import { RATINGS } from "@/lib/deputies/replies/schema/kinds"
import { rate } from "@/lib/deputies/replies/store/ratings"
import { clock } from "@/lib/platform/clock"
import { delegateForm } from "@/lib/platform/delegate-form"
import { scanOf } from "@/lib/session/letters/queries/scans"
import { HandlingCards } from "./handling-cards"
import { Card, type LinkWords, lastFormWords, letterAnswer, linkWords, Shown, Warnings } from "./link-parts"

/** Whose page it is, and the address of the link that has opened it. */
export type RepliesReader = { readonly signer: SignerActor; readonly home: string }

type FormProps = {
  handling: Handling
  rated: Rated
  ofReport?: boolean
  action: string
  typed?: Typed
  refused?: RefusedForm
  words: LinkWords
}

function RatingForm({ handling, rated, ofReport, action, typed, refused, words: { t } }: FormProps) {
  const what = ofReport ? t("link.ofPromise") : replyTitle(rated, false, t)
  const choice = (name: "attitude" | "result"): ReactNode => (
    <Choice {...marksOf(typed && refused, name)} label={t(`rating.${name}`)} value={typed?.[name] ?? rated[name] ?? ""}>
      <option value="">{t("choose")}</option>
      {optionsFor(RATINGS, (rating) => t(`ratings.${rating}`))}
    </Choice>
  )
  return (
    <Fold
      title={t("link.rateOf", { isRated: String(rated.result !== null), what })}
      open={rated.result === null || typed !== undefined}
    >
      <LinkForm name={`rating ${rated.id}`} action={action}>
        <Hidden values={{ assignmentId: handling.id, rowId: rated.id, revision: rated.revision }} />
        {ofReport ? null : choice("attitude")}
        {choice("result")}
        <LongText
          {...marksOf(typed && refused, "reason")}
          label={t("rating.reason")}
          hint={t("rating.reasonHint")}
          value={typed?.reason ?? rated.ratingReason}
        />
        <Send>{t("link.sendRating")}</Send>
      </LinkForm>
    </Fold>
  )
}

async function replyPage(
  { signer, home }: RepliesReader,
  id: string,
  done: string | null,
  refused?: RefusedForm,
): Promise<Response> {
  const [handling] = await ownHandlings(signer, id)
  const words = await linkWords()
  const { t, today } = words
  const back = `${home}/replies`
  const frame = { home, back: { href: back } }
  if (!handling)
    return refused
      ? linkPage({ ...frame, title: t("link.replies"), ...lastFormWords({ refused }, words) }, null)
      : gonePage()
  const ratable = ratableBy(handling, signer.personId)
  const formOf = (rated: Rated, ofReport?: boolean): ReactNode => {
    const typed = refused?.typed.rowId === rated.id ? refused.typed : undefined
    return ratable.includes(rated) ? (
      <RatingForm
        handling={handling}
        rated={rated}
        ofReport={ofReport}
        action={back}
        typed={typed}
        refused={refused}
        words={words}
      />
    ) : null
  }
  const isFormShown = ratable.some((rated) => rated.id === refused?.typed.rowId)
  const scans = await Promise.all(handling.replies.map((reply) => scanOf(replyVersion(reply))))
  const scanned = handling.replies.filter((_, at) => scans[at]?.isRecord)
  const isOwn = handling.item.signers.some(({ personId }) => personId === signer.personId)
  return linkPage(
    { ...frame, title: itemText(handling.item, t), ...lastFormWords({ done, refused, isFormShown }, words) },
    <>
      <Card title={t(`states.${stateOf(handling)}`)}>
        <Warnings parts={[handling]} words={words} />
        <Shown facts={handlingFacts(handling, words)} />
        {isOwn ? (
          <a href={`${home}/suggestions/${handling.item.id}`} className={LINK}>
            {t("original")}
          </a>
        ) : null}
      </Card>
      {handling.replies.toReversed().map((reply) => (
        <Card key={reply.id} title={replyTitle(reply, false, t)}>
          <Shown facts={replyFacts(reply, false, words)} />
          {reply.promise ? <Shown facts={promiseFacts(reply.promise, today, words)} /> : null}
          {reply.text ? (
            <a href={`${back}?reply=${reply.id}`} className={LINK}>
              {t(scanned.includes(reply) ? "letter.scanned" : "letter.pdf")}
            </a>
          ) : null}
          {formOf(reply)}
          {reply.promise?.reports.map((report) => (
            <div key={report.id} className="mb-2 border-line border-l-2 pl-3">
              <Shown facts={reportFacts(report, words)} />
              {formOf(report, true)}
            </div>
          ))}
        </Card>
      ))}
    </>,
  )
}

async function listPage({ signer, home }: RepliesReader): Promise<Response> {
  const all = await ownHandlings(signer)
  const words = await linkWords()
  const { t } = words
  const toRate = all.filter((handling) => awaitsRatingBy(handling, signer.personId))
  const supervised = all.filter(
    (handling) => !toRate.includes(handling) && handling.item.key?.leaderId === signer.personId,
  )
  const others = all.filter((handling) => !toRate.includes(handling) && !supervised.includes(handling))
  const hrefOf = ({ id }: Handling): string => `${home}/replies?id=${id}`
  return linkPage(
    { home, title: t("link.replies") },
    <>
      {all.length === 0 ? <p className="m-0 text-ink-2">{t("link.noReplies")}</p> : null}
      <HandlingCards title={t("link.toRate")} entries={toRate.map((part) => [part])} hrefOf={hrefOf} words={words} />
      <HandlingCards
        title={t("link.supervised")}
        entries={supervised.map((part) => [part])}
        hrefOf={hrefOf}
        words={words}
      />
      <HandlingCards title={t("link.signed")} entries={others.map((part) => [part])} hrefOf={hrefOf} words={words} />
    </>,
  )
}

/** The replies to a person's items: their list, one unit's part (`id`), or a 答复函 (`reply`). */
export async function repliesAnswer(reader: RepliesReader, request: Request): Promise<Response> {
  const search = new URL(request.url).searchParams
  const id = search.get("id")
  return (
    (await letterAnswer(reader.signer, search)) ??
    (id === null ? listPage(reader) : replyPage(reader, id, search.get("said")))
  )
}

const takeRating = delegateForm("delegate.rate_reply", ratingInput, (signer: SignerActor, input) =>
  rate(signer, input, clock.now()),
)

/** Takes a rating. One that is refused comes back as it was typed. */
export async function takeRatingForm(reader: RepliesReader, request: Request): Promise<Response> {
  const typed = typedIn(new URLSearchParams(await request.text()))
  const id = typed.assignmentId ?? ""
  return answerForm(request, await takeRating(reader.signer, typed), {
    next: (done) => `${reader.home}/replies?id=${id}&said=${done}`,
    again: (refused) => replyPage(reader, /^[\w-]+$/.test(id) ? id : "", null, { ...refused, typed }),
  })
}
