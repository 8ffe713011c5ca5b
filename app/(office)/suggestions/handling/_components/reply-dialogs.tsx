"use client"

import { useLocale, useTranslations } from "next-intl"
import { useState } from "react"
import { FormDialog } from "@/components/ui/action-form"
import { CheckField, SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { optionsFor } from "@/components/ui/field-group"
import { MoreFields } from "@/components/ui/more-fields"
import { DayField } from "@/components/ui/when-field"
import { classesOf, classText, type ReplyWords } from "@/lib/deputies/replies/rules/words"
import type { Handling, Rated, Reply, ReplyPromise } from "@/lib/deputies/replies/schema/handling"
import { RATINGS, REPLY_LIMITS } from "@/lib/deputies/replies/schema/kinds"
import { listed } from "@/lib/kernel/listed"
import { enterRatingAction, enterReplyAction } from "../actions"

const PAIR = "grid gap-3 sm:grid-cols-2"

export type ReplyTarget = {
  handling: Pick<Handling, "id" | "part" | "unitName">
  /** The parts of merged items that get the same reply. */
  sharing: readonly { id: string; item: string; number?: string }[]
  /** The assisting units whose opinion has not come. */
  missing: readonly string[]
  /** The open promise that a new reply replaces. */
  earlier: Pick<ReplyPromise, "text" | "promisedBy"> | null
  /** Whom to call, by the latest reply. */
  contact: string
}

type ReplyProps = ReplyTarget & {
  classes: ReplyWords["classes"]
  today: string
  /** The reply that is corrected. */
  reply?: Reply
}

/** Enters a unit's reply or opinion from paper, or corrects one. */
export function ReplyDialog({ handling, sharing, missing, earlier, contact, classes, today, reply }: ReplyProps) {
  const t = useTranslations("replies")
  const words = { t, classes, locale: useLocale() }
  const [newId, setNewId] = useState(() => crypto.randomUUID())
  const isOpinion = handling.part === "assisting"
  const promise = reply?.promise ?? earlier
  const required = reply?.text !== ""
  const line = (name: "number" | "signedBy" | "contact") => (
    <TextField
      name={name}
      label={t(`reply.${name}`)}
      defaultValue={reply?.[name] ?? (name === "contact" ? contact : "")}
      maxLength={REPLY_LIMITS.line}
      required={required && name === "signedBy"}
    />
  )
  const letters = [...new Set([...classesOf(classes), ...(reply?.replyClass ? [reply.replyClass] : [])])]
  return (
    <FormDialog
      wide
      size={reply ? "sm" : undefined}
      tone={reply ? undefined : "primary"}
      label={t(reply ? "reply.correct" : isOpinion ? "reply.enterOpinion" : "reply.enter")}
      lead={t(isOpinion ? "reply.opinionLead" : "reply.enterLead")}
      submit={t("save")}
      done={t("saved")}
      action={enterReplyAction}
      fixed={{
        assignmentId: handling.id,
        replyId: reply?.id ?? newId,
        revision: reply?.revision,
        unit: handling.unitName,
      }}
      onDone={() => setNewId(crypto.randomUUID())}
    >
      {sharing.length > 0 ? (
        <p className="m-0">
          {t("merged.shared", {
            part: handling.part,
            items: listed(
              sharing.map(({ item }) => item),
              words.locale,
            ),
          })}
        </p>
      ) : null}
      <div className={PAIR}>
        <DayField name="day" label={t("fields.answeredOn")} defaultValue={reply?.answeredOn ?? today} required />
        {isOpinion ? null : (
          <SelectField
            name="replyClass"
            label={t("fields.replyClass")}
            defaultValue={reply?.replyClass ?? ""}
            required={required}
          >
            <option value="">{t("choose")}</option>
            {optionsFor(letters, (letter) => classText(letter, words))}
          </SelectField>
        )}
      </div>
      <TextAreaField
        name="text"
        rows={8}
        label={t(isOpinion ? "reply.opinion" : "reply.text")}
        hint={t("reply.limit", { most: REPLY_LIMITS.text })}
        defaultValue={reply?.text}
        required={required}
      />
      {isOpinion ? null : (
        <>
          <TextAreaField
            name="promise"
            rows={2}
            label={t("promise.text")}
            hint={t(earlier ? "promise.replaces" : "promise.hint")}
            defaultValue={promise?.text}
          />
          <div className={PAIR}>
            <DayField name="promisedBy" label={t("promise.due")} defaultValue={promise?.promisedBy} />
            {line("signedBy")}
          </div>
          <MoreFields label={t("reply.moreFields")} defaultOpen={Boolean(reply?.number) || sharing.length > 0}>
            <div className={PAIR}>
              {line("number")}
              {line("contact")}
            </div>
            {sharing.map(({ id, item, number }) => (
              <TextField
                key={id}
                name={`numbers.${id}`}
                label={t("merged.number", { item })}
                defaultValue={number}
                maxLength={REPLY_LIMITS.line}
              />
            ))}
          </MoreFields>
        </>
      )}
      {missing.length > 0 ? (
        <CheckField
          name="withoutOpinions"
          label={t("reply.withoutOpinions", { names: listed(missing, words.locale) })}
        />
      ) : null}
    </FormDialog>
  )
}

type RatingProps = { assignmentId: string; rated: Rated; today: string; ofReport?: boolean }

/** Enters the first signer's rating from their form on paper, or corrects it. */
export function RatingDialog({ assignmentId, rated, today, ofReport }: RatingProps) {
  const t = useTranslations("replies")
  const choice = (name: "attitude" | "result") => (
    <SelectField name={name} label={t(`rating.${name}`)} defaultValue={rated[name] ?? ""} required>
      <option value="">{t("choose")}</option>
      {optionsFor(RATINGS, (rating) => t(`ratings.${rating}`))}
    </SelectField>
  )
  return (
    <FormDialog
      size="sm"
      label={t(rated.result ? "rating.correct" : "rating.enter")}
      about={ofReport ? t("promise.report") : undefined}
      lead={t("rating.enterLead")}
      submit={t("save")}
      done={t("saved")}
      action={enterRatingAction}
      fixed={{ assignmentId, rowId: rated.id, revision: rated.revision }}
    >
      <div className={PAIR}>
        {ofReport ? null : choice("attitude")}
        {choice("result")}
      </div>
      <TextAreaField
        name="reason"
        label={t("rating.reason")}
        hint={t("rating.reasonHint")}
        defaultValue={rated.ratingReason}
      />
      <DayField name="day" label={t("rating.day")} defaultValue={rated.ratedOn || today} required />
    </FormDialog>
  )
}
