import type { ReactNode } from "react"
import type { RefusedForm, Typed } from "@/app/_link/answer-form"
import { gonePage } from "@/app/_link/document"
import { linkPage } from "@/app/_link/frame"
import { LINK } from "@/app/_link/parts"
import { Card, lastFormWords, linkWords, Shown, Warnings } from "@/app/p/[link]/replies/link-parts"
import { Fold, Hidden, Send } from "@/components/ui/link-fields"
import { LinkForm } from "@/components/ui/link-form"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { countStepText } from "@/lib/core/office/rules/count-words"
import { type UnitHandling, unitHandling } from "@/lib/deputies/replies/queries/own"
import { replyVersion } from "@/lib/deputies/replies/rules/scan"
import { type Facts, handlingFacts, promiseFacts, replyFacts, reportFacts } from "@/lib/deputies/replies/rules/shown"
import {
  isOpenPromise,
  owesReply,
  possibleRequests,
  stateOf,
  takesReply,
  waitingRequest,
} from "@/lib/deputies/replies/rules/state"
import { itemText, replyTitle, requestLines, stateText } from "@/lib/deputies/replies/rules/words"
import type { Reply } from "@/lib/deputies/replies/schema/handling"
import { partWords } from "@/lib/deputies/suggestions/rules/words"
import { TEXT_PARTS } from "@/lib/deputies/suggestions/schema/item"
import { wordsFor } from "@/lib/platform/messages"
import { type AttachedScan, scanOf } from "@/lib/session/letters/queries/scans"
import type { UnitReader } from "../reader"
import { letterPreview, scanForms } from "./letter-parts"
import { replyForm, reportForm, requestForm, type UnitForms } from "./unit-forms"

function writtenFacts({ handling, text }: UnitHandling, { words: { locale } }: UnitForms): Facts {
  const theirs = { t: wordsFor(locale, "suggestions"), locale }
  return TEXT_PARTS.filter((part) => text[part] !== "").map((part) => [
    partWords(handling.item.kind, part, theirs),
    text[part],
  ])
}

/** An item that is merged with that of the page: its text, and the way to its own letter and rating. */
function mergedCard(other: UnitHandling, forms: UnitForms): ReactNode {
  const { t } = forms.words
  const { handling, phone } = other
  const { id, item, part, replies } = handling
  const last = part === "assisting" ? undefined : replies.at(-1)
  const head: Facts = [
    [t("fields.firstSigner"), item.signers[0]?.name ?? ""],
    [t("state"), stateText(handling, forms.words.today, forms.words)],
  ]
  return (
    <Card key={id} title={`${t("merged.title")} · ${itemText(item, t)}`}>
      <Shown facts={[...head, ...writtenFacts(other, forms)]} />
      {phone ? (
        <a href={`tel:${phone}`} className={LINK}>
          {t("link.call", { phone })}
        </a>
      ) : null}
      {last?.text ? (
        <a href={`?reply=${last.id}`} className={LINK}>
          {t("letter.pdf")}
        </a>
      ) : null}
      <a href={id} className={LINK}>
        {t("merged.open")}
      </a>
    </Card>
  )
}

/** How far another unit is. Its rating is not told. */
function otherUnitText(other: UnitHandling["others"][number], { words: { t } }: UnitForms): string {
  const { part, opinion, isLate, answeredOn, state, dueOn } = other
  if (opinion !== null) return isLate ? `${t("reply.afterLead")}\n${opinion}` : opinion
  if (part !== "assisting")
    return answeredOn ? t("link.answeredOn", { day: answeredOn }) : t("link.notAnswered", { day: dueOn })
  return state === "handling" || state === "givingBack" ? t("link.noOpinion", { day: dueOn }) : t(`states.${state}`)
}

function itemCards(own: UnitHandling & { merged: UnitHandling[] }, forms: UnitForms): ReactNode {
  const { handling, phone, others, merged } = own
  const { words } = forms
  const { t, locale } = words
  const office = wordsFor(locale, "office")
  const written = writtenFacts(own, forms)
  const steps = owesReply(handling) ? handling.steps.map((step) => countStepText(office, step, locale)) : []
  return (
    <>
      <Card title={t(`states.${stateOf(handling)}`)}>
        <Warnings parts={[handling]} words={words} />
        <Shown facts={handlingFacts(handling, words)} />
        {steps.length > 0 ? (
          <details>
            <summary className="py-2 text-blue">{office("count.how")}</summary>
            <p className="m-0 whitespace-pre-line text-ink-2">{steps.join("\n")}</p>
          </details>
        ) : null}
        {phone ? (
          <a href={`tel:${phone}`} className={LINK}>
            {t("link.call", { phone })}
          </a>
        ) : null}
      </Card>
      {written.length > 0 ? (
        <Card title={t("link.original")}>
          <Shown facts={written} />
        </Card>
      ) : null}
      {merged.map((other) => mergedCard(other, forms))}
      {others.length > 0 ? (
        <Card title={t("otherUnits")}>
          <Shown
            facts={others.map((other) => [
              `${other.unitName} · ${t(`parts.${other.part}`)}`,
              otherUnitText(other, forms),
            ])}
          />
        </Card>
      ) : null}
    </>
  )
}

function replyCard(forms: UnitForms, reply: Reply, scan: AttachedScan | null): ReactNode {
  const { handling, words } = forms
  const { t, today } = words
  const { promise } = reply
  const isOpinion = handling.part === "assisting"
  const lastReport = promise?.isReplaced ? undefined : promise?.reports.at(-1)
  return (
    <Card key={reply.id} title={replyTitle(reply, isOpinion, t)}>
      <Shown facts={replyFacts(reply, isOpinion, words)} />
      {isOpinion || reply.text === "" ? null : (
        <p className="m-0 mb-2">
          <a href={`?reply=${reply.id}`} className={LINK}>
            {t("letter.pdf")}
          </a>
          <a href={`?reply=${reply.id}&format=docx`} className={LINK}>
            {t("letter.docx")}
          </a>
        </p>
      )}
      {isOpinion || reply.text === "" ? null : scanForms(forms, reply, scan)}
      {reply.result === null ? replyForm(forms, reply) : null}
      {promise ? <Shown facts={promiseFacts(promise, today, words)} /> : null}
      {promise?.reports.map((report) => (
        <div key={report.id} className="mb-2 border-line border-l-2 pl-3">
          <Shown facts={reportFacts(report, words)} />
          {report === lastReport && report.result === null ? reportForm(forms, promise, report) : null}
        </div>
      ))}
      {promise && isOpenPromise(promise) ? reportForm(forms, promise) : null}
    </Card>
  )
}

function requestsCard({ handling, words: { t } }: UnitForms): ReactNode {
  const waiting = waitingRequest(handling)
  if (handling.requests.length === 0) return null
  return (
    <Card title={t("request.title")}>
      {handling.requests.map((request) => (
        <p key={request.id} className="m-0 whitespace-pre-line break-words py-1">
          {requestLines(request, t).join("\n")}
        </p>
      ))}
      {waiting ? (
        <Fold title={t("link.withdraw")}>
          <LinkForm name="withdraw">
            <Hidden values={{ form: "withdraw", rowId: waiting.id }} />
            <Send>{t("link.confirmWithdraw")}</Send>
          </LinkForm>
        </Fold>
      ) : null}
    </Card>
  )
}

/** One item as its unit reads and answers it. A form that was refused comes back as it was typed. */
export async function unitPage(
  { unit, home }: UnitReader,
  id: string,
  done: string | null,
  refused?: RefusedForm,
): Promise<Response> {
  const found = await unitHandling(unit, id)
  const words = await linkWords()
  const { t, today } = words
  const frame = { home, back: { href: `${home}/handling` } }
  if (!found)
    return refused
      ? linkPage({ ...frame, title: t("link.handling"), ...lastFormWords({ refused }, words) }, null)
      : gonePage()
  const { handling } = found
  const shownForms = new Set<string | undefined>()
  const typedFor: UnitForms["typedFor"] = (key) => {
    shownForms.add(key)
    return refused?.typed.form === key ? refused.typed : undefined
  }
  const forms = { handling, merged: found.merged.map((other) => other.handling), words, typedFor, refused }
  const state = stateOf(handling)
  const requests = possibleRequests(handling).filter((kind) => kind !== "giveBack" || today <= handling.giveBackBy)
  const isTooLate = possibleRequests(handling).length > requests.length
  const scans = await Promise.all(handling.replies.map((reply) => scanOf(replyVersion(reply))))
  const content = (
    <>
      {found.urges.length > 0 ? (
        <Card title={t("supervise.urge")}>
          {found.urges.map(({ day, text }) => (
            <p
              key={day + text}
              className="m-0 whitespace-pre-line break-words py-1"
            >{`${day} ${text || t("link.urged")}`}</p>
          ))}
        </Card>
      ) : null}
      {itemCards(found, forms)}
      {requestsCard(forms)}
      {handling.replies.map((reply, at) => replyCard(forms, reply, scans[at] ?? null))}
      {takesReply(handling) ? replyForm(forms) : null}
      {requests.map((kind) => requestForm(forms, kind))}
      {isTooLate ? (
        <p className="m-0 text-ink-2">
          {wordsFor(words.locale, "refusals")("give_back_late", { day: handling.giveBackBy })}
        </p>
      ) : null}
    </>
  )
  const isFormShown = shownForms.has(refused?.typed.form)
  const lastForm = lastFormWords({ done, refused, isFormShown }, words)
  const last = handling.replies.at(-1)
  const sentBack = state === "again" && last ? t("link.sentBack", { reason: last.ratingReason }) : undefined
  // A reply that has been rated since is no news.
  const isStale = sentBack !== undefined && done === "replied"
  const title = itemText(handling.item, t)
  return linkPage({ ...frame, title, sentBack, ...lastForm, ...(isStale && { done: undefined }) }, content)
}

/** The letter that a reply would make, above its form as it was typed. Nothing is stored. */
export async function previewPage({ unit, home }: UnitReader, id: string, typed: Typed): Promise<Response> {
  const found = await unitHandling(unit, id)
  if (!found) return gonePage()
  const { handling } = found
  const words = await linkWords()
  const forms = { handling, merged: found.merged.map((other) => other.handling), words, typedFor: () => typed }
  const reply = handling.replies.find((known) => known.id === typed.replyId)
  // The form keeps the revision that was read, so that it cannot overwrite a later correction.
  const seen = reply && { ...reply, revision: Number(typed.revision) }
  return linkPage(
    { home, back: { href: `${home}/handling/${id}` }, title: itemText(handling.item, words.t) },
    <>
      {letterPreview(forms, typed, (await officeSettingsOf()).name, reply)}
      {replyForm(forms, seen)}
    </>,
  )
}
