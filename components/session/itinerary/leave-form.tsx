import type { ReactNode } from "react"
import { optionsFor } from "@/components/ui/field-group"
import { Choice, Fold, Line, Send, Tick } from "@/components/ui/link-fields"
import type { AttendanceSettings } from "@/lib/core/events/schema/attendance"
import { leaveWords } from "@/lib/core/presence/rules/leave-words"
import { type LeaveDay, leaveSpan } from "@/lib/core/presence/rules/scope"
import { SUBSTITUTE_DETAILS, SUBSTITUTE_FIELDS } from "@/lib/core/presence/schema"
import { dayAndTime, dayLabel, instantOf, timeLabel } from "@/lib/kernel/zoned"
import type { OwnWords } from "./own-words"
import { PostForm } from "./post-form"

type Props = {
  words: OwnWords
  link: string
  version: number
  zone: string
  days: readonly LeaveDay[]
  /** The choice that the way to the form has made. */
  chosen: string | undefined
  /** The value of the choice that covers everything, and the person's meeting if they have only one. */
  whole: string
  only?: { startsAt: string; title: string }
  isUnderWay: boolean
  /** What a refused form held. */
  typed: Readonly<Record<string, string>>
  rules: Pick<AttendanceSettings, "leaveDays" | "leaveReasons">
  /** Whether they may send somebody else. */
  represented: boolean
  needsPost: boolean
  needsReason: boolean
  /** Whether it asks for the substitute's e-mail address and needs. */
  asksDetails: boolean
  /** Leave needs no approval. */
  countsAtOnce?: boolean
  /** The copy of a notice about something that is none of the choices. The form then answers that notice. */
  recipientId?: string
  /** What it says and asks about the person's guests and partners. */
  party?: ReactNode
}

/** Radio buttons, because a list cuts off long titles in large type. Of several days one is unfolded. */
function ScopeChoice({ words: { t, notices, locale }, zone, days, chosen, whole, only, isUnderWay }: Props) {
  const tick = (value: string, label: string): ReactNode => (
    <Tick key={value} name="scope" value={value} isOneOf isTicked={value === chosen}>
      {label}
    </Tick>
  )
  const ticksOf = ({ day, choices }: LeaveDay): ReactNode[] =>
    choices.map(({ value, part, title, startsAt }) => {
      const span = part === "meeting" || part === "event" ? null : leaveSpan(part, day, zone)
      return tick(
        value,
        span ? leaveWords(span, "", notices, zone, locale) : `${timeLabel(startsAt, zone, locale)} ${title}`,
      )
    })
  const unfolded = days.find(({ choices }) => choices.some(({ value }) => value === chosen)) ?? days[0]
  return (
    <fieldset className="m-0 mb-2 min-w-0 space-y-2 border-0 p-0">
      <legend className="p-0 text-[0.9em] text-ink-2">
        {t("leave.scope")}
        <span aria-hidden="true" className="required-star" />
      </legend>
      {days.length === 1
        ? days.flatMap(ticksOf)
        : days.map((each) => (
            <Fold
              key={each.day}
              title={dayLabel(instantOf(each.day, "12:00", zone) ?? new Date(each.day), zone, locale)}
              open={each === unfolded}
            >
              {ticksOf(each)}
            </Fold>
          ))}
      {tick(
        whole,
        only
          ? `${dayAndTime(new Date(only.startsAt), zone, locale)} ${only.title}`
          : t(isUnderWay ? "leave.fromNow" : "leave.event"),
      )}
    </fieldset>
  )
}

/** 请假: from one meeting, for half a day, a day, or from the whole event, and with a substitute where that is allowed. */
export function LeaveForm(props: Props) {
  const { link, version, rules, represented, recipientId, typed } = props
  const { t, notices } = props.words
  return (
    <PostForm
      link={link}
      name={recipientId ? "answer" : "leave"}
      fields={recipientId ? { version, recipientId, answer: "LEAVE" } : { version }}
    >
      {recipientId ? null : <ScopeChoice {...props} />}
      {recipientId ? null : props.party}
      {rules.leaveReasons.length === 0 ? (
        <Line
          name="reason"
          label={t("receipt.reason")}
          value={typed.reason ?? ""}
          required={props.needsReason}
          max={500}
        />
      ) : (
        <Choice name="reason" label={t("receipt.reason")} value={typed.reason ?? ""}>
          <option value="" disabled>
            {t("leave.choose")}
          </option>
          {optionsFor(rules.leaveReasons, (reason) => reason)}
        </Choice>
      )}
      {represented ? (
        <Fold title={t("receipt.substitute")} open={SUBSTITUTE_FIELDS.some((name) => typed[name])}>
          <Line
            name="substituteName"
            value={typed.substituteName}
            label={t("receipt.substituteName")}
            isNeeded
            max={50}
          />
          <Line
            name="substitutePost"
            value={typed.substitutePost}
            label={t("receipt.substitutePost")}
            isNeeded={props.needsPost}
            max={100}
          />
          <Line
            name="substitutePhone"
            value={typed.substitutePhone}
            label={t("receipt.substitutePhone")}
            type="tel"
            max={40}
          />
          {props.asksDetails
            ? SUBSTITUTE_DETAILS.map((field) => (
                <Line
                  key={field.name}
                  {...field}
                  value={typed[field.name]}
                  label={notices(`substituteDetails.${field.name}`)}
                />
              ))
            : null}
        </Fold>
      ) : null}
      <p className="my-2 text-[0.85em] text-ink-2">
        {rules.leaveDays > 0 ? t("leave.deadline", { days: rules.leaveDays }) : null}{" "}
        {props.countsAtOnce
          ? t("receipt.countsAtOnce", { represented: String(represented) })
          : t(represented ? "receipt.needsApproval" : "receipt.leaveNeedsApproval")}
      </p>
      <Send>{t("receipt.send")}</Send>
    </PostForm>
  )
}
