import type { RefusedForm, Typed } from "@/app/_link/answer-form"
import type { LinkWords } from "@/app/p/[link]/replies/link-parts"
import { optionsFor } from "@/components/ui/field-group"
import { Choice, DayOrTime, Fold, Hidden, Line, LongText, marksOf, Send, Tick } from "@/components/ui/link-fields"
import { LinkForm } from "@/components/ui/link-form"
import { opinionsMissingIn, otherPromises, sharingReply, sharingRequest } from "@/lib/deputies/replies/rules/merged"
import { lastContact, promiseToRepeat } from "@/lib/deputies/replies/rules/state"
import { classesOf, classText, itemText, mergedText, reportTicks } from "@/lib/deputies/replies/rules/words"
import type { Handling, PromiseReport, Reply, ReplyPromise } from "@/lib/deputies/replies/schema/handling"
import { REPLY_LIMITS, type RequestKind } from "@/lib/deputies/replies/schema/kinds"
import { listed } from "@/lib/kernel/listed"
import { newId } from "@/lib/platform/new-id"

/** `typedFor` gives what was typed into the form of this key, if that was refused. The key is sent as `form`, its kind first. */
export type UnitForms = {
  handling: Handling
  /** The unit's parts of the items that are merged with it. */
  merged: readonly Handling[]
  words: LinkWords
  refused?: RefusedForm
  typedFor: (key: string) => Typed | undefined
}

const NUMBER_OF = "numbers."

/** What a form says of each merged item, in fields that are named "group.id". */
export const groupIn = (typed: Typed, group: "numbers" | "alsoFor"): Typed =>
  Object.fromEntries(
    Object.entries(typed).flatMap(([name, value]) =>
      name.startsWith(`${group}.`) ? [[name.slice(group.length + 1), value]] : [],
    ),
  )

/** A new reply or opinion, or the correction of `reply`. */
export function replyForm({ handling, merged, words, typedFor, refused }: UnitForms, reply?: Reply) {
  const { t, classes, locale } = words
  const form = `reply:${reply?.id ?? ""}`
  const typed = typedFor(form)
  const isOpinion = handling.part === "assisting"
  const sharing = sharingReply(handling, merged, reply)
  const missing = reply ? [] : opinionsMissingIn([handling, ...sharing])
  const earlier = reply ? null : promiseToRepeat(handling)
  const promise = reply?.promise ?? earlier
  const line = (name: "number" | "signedBy" | "contact") => (
    <Line
      {...marksOf(typed && refused, name)}
      label={t(`reply.${name}`)}
      value={typed?.[name] ?? reply?.[name] ?? (name === "contact" ? lastContact(handling) : "")}
      max={REPLY_LIMITS.line}
      required={name === "signedBy"}
    />
  )
  const title = t(reply ? "reply.correct" : isOpinion ? "link.opine" : "link.reply")
  return (
    <Fold title={title} open={!reply || typed !== undefined}>
      <LinkForm name={form}>
        <Hidden values={{ form, replyId: reply?.id ?? newId(), revision: reply?.revision, unit: handling.unitName }} />
        {sharing.length > 0 ? (
          <p className="m-0 mb-2">
            {t("merged.shared", {
              part: handling.part,
              items: listed(
                sharing.map(({ item }) => itemText(item, t)),
                locale,
              ),
            })}
          </p>
        ) : null}
        {isOpinion ? null : (
          <Choice
            {...marksOf(typed && refused, "replyClass")}
            label={t("fields.replyClass")}
            value={typed?.replyClass ?? reply?.replyClass ?? ""}
          >
            <option value="">{t("choose")}</option>
            {optionsFor(classesOf(classes), (letter) => classText(letter, words))}
          </Choice>
        )}
        <LongText
          required
          {...marksOf(typed && refused, "text")}
          rows={10}
          label={t(isOpinion ? "reply.opinion" : "reply.text")}
          hint={t("reply.limit", { most: REPLY_LIMITS.text })}
          value={typed?.text ?? reply?.text ?? ""}
        />
        {isOpinion ? null : (
          <>
            <LongText
              {...marksOf(typed && refused, "promise")}
              label={t("promise.text")}
              hint={t(earlier ? "promise.replaces" : "promise.hint")}
              value={typed?.promise ?? promise?.text ?? ""}
            />
            <DayOrTime
              type="date"
              {...marksOf(typed && refused, "promisedBy")}
              label={t("promise.due")}
              value={typed?.promisedBy ?? promise?.promisedBy}
            />
            {line("signedBy")}
            {line("number")}
            {sharing.map(({ id, item, replies }) => (
              <Line
                key={id}
                name={NUMBER_OF + id}
                label={t("merged.number", { item: itemText(item, t) })}
                value={typed?.[NUMBER_OF + id] ?? replies[0]?.number ?? ""}
                max={REPLY_LIMITS.line}
              />
            ))}
            {line("contact")}
            {missing.length > 0 ? (
              <Tick name="withoutOpinions" isTicked={typed?.withoutOpinions === "on"}>
                {t("reply.withoutOpinions", { names: listed(missing, locale) })}
              </Tick>
            ) : null}
            <div className="mb-2">
              <Send isPlain name="then" value="preview">
                {t("link.preview")}
              </Send>
            </div>
          </>
        )}
        <Send>{t(isOpinion ? "link.sendOpinion" : "link.sendReply")}</Send>
      </LinkForm>
    </Fold>
  )
}

export function requestForm({ handling, merged, words, typedFor, refused }: UnitForms, kind: RequestKind) {
  const { t } = words
  const shared = mergedText("request", sharingRequest(kind, merged), words)
  const form = `request:${kind}`
  const typed = typedFor(form)
  return (
    <Fold key={kind} title={t(`request.${kind}`)} open={typed !== undefined}>
      <LinkForm name={form}>
        <Hidden values={{ form, kind, rowId: newId() }} />
        <p className="m-0 mb-2 text-ink-2">{t("link.requestLead", { kind, day: handling.giveBackBy })}</p>
        {shared ? <p className="m-0 mb-2 text-ink-2">{shared}</p> : null}
        <LongText
          required
          {...marksOf(typed && refused, "reason")}
          label={t("request.reason")}
          value={typed?.reason ?? ""}
        />
        {kind === "giveBack" ? (
          <Line
            {...marksOf(typed && refused, "proposedUnit")}
            label={t("request.proposedUnit")}
            value={typed?.proposedUnit ?? ""}
            max={REPLY_LIMITS.line}
          />
        ) : null}
        <Send>{t("link.sendRequest")}</Send>
      </LinkForm>
    </Fold>
  )
}

/** A new report on a promise, or the correction of `report`. */
export function reportForm(
  { handling, merged, words: { t }, typedFor, refused }: UnitForms,
  promise: ReplyPromise,
  report?: PromiseReport,
) {
  const form = `report:${report?.id ?? promise.id}`
  const typed = typedFor(form)
  const ticks = report ? [] : reportTicks(otherPromises(handling, promise, merged), t)
  return (
    <div className="mt-2">
      <Fold title={t(report ? "promise.correctReport" : "link.report")} open={typed !== undefined}>
        <LinkForm name={form}>
          <Hidden values={{ form, promiseId: promise.id, rowId: report?.id ?? newId(), revision: report?.revision }} />
          <Choice
            {...marksOf(typed && refused, "progress")}
            label={t("promise.progress")}
            value={typed?.progress ?? (report?.isKept ? "kept" : "underWay")}
          >
            {optionsFor(["underWay", "kept"], (progress) => t(`promise.progresses.${progress}`))}
          </Choice>
          <LongText
            required
            {...marksOf(typed && refused, "text")}
            rows={5}
            label={t("promise.report")}
            value={typed?.text ?? report?.text ?? ""}
          />
          {ticks.map(({ name, label, isTicked }) => (
            <Tick key={name} name={name} isTicked={typed ? typed[name] === "on" : isTicked}>
              {label}
            </Tick>
          ))}
          <Send>{t("link.sendReport")}</Send>
        </LinkForm>
      </Fold>
    </div>
  )
}
