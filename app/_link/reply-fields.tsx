import type { ReactElement, ReactNode } from "react"
import { Hidden, Line, LongText, Tick } from "@/components/ui/link-fields"
import { valuesOf } from "@/lib/core/guest-list/rules/answers"
import { isExpected } from "@/lib/core/guest-list/rules/columns"
import { heldUntil } from "@/lib/core/guest-list/rules/exchanges"
import { shownReply } from "@/lib/core/guest-list/rules/guests"
import { mostGuestsOf, occasionOfGuests, ofGuests } from "@/lib/core/guest-list/rules/own"
import { dayText, valueText, type Words } from "@/lib/core/guest-list/rules/words"
import { type Attendee, GUEST_LIST_LIMITS, MEMBER_REPLIES, type OwnReply } from "@/lib/core/guest-list/schema"
import type { OwnQuestion, Partner, ShownForm } from "@/lib/core/guest-list/schema/own"
import { fieldText } from "@/lib/core/people/rules/field-text"
import { FIELDS, NAME_LIMIT } from "@/lib/core/people/schema/fields"
import { dayAndTime } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"

type Props = { page: ShownForm; words: Words }

/** The posted fields as `ownReplyInput` takes them. A new guest comes if they are ticked or have a name. */
export function readReply(
  fields: URLSearchParams,
): Omit<OwnReply, "reply" | "partners"> & { reply: string; partners: unknown } {
  const text = (name: string): string => (fields.get(name) ?? "").replaceAll("\r\n", "\n")
  const answersOf = (prefix: string): Record<string, string[]> =>
    Object.fromEntries(
      [...fields.keys()]
        .filter((name) => name.startsWith(prefix))
        .map((name) => [name.slice(prefix.length), fields.getAll(name)]),
    )
  const guests = Array.from({ length: GUEST_LIST_LIMITS.guests }, (_, at) => `guest${at}.`)
    .filter(
      (prefix) =>
        fields.has(`${prefix}reply`) ||
        fields.has(`${prefix}comes`) ||
        (!fields.has(`${prefix}id`) && text(`${prefix}name`).trim() !== ""),
    )
    .map((prefix) => ({
      id: fields.get(`${prefix}id`) ?? undefined,
      name: text(`${prefix}name`),
      reply: MEMBER_REPLIES.find((reply) => reply === text(`${prefix}reply`)),
      diet: text(`${prefix}diet`),
      answers: answersOf(`${prefix}q.`),
    }))
  const partners = fields.getAll("partner").map((id) => ({
    id,
    reply: fields.get(`partner.${id}.reply`) ?? undefined,
    diet: text(`partner.${id}.diet`),
    answers: answersOf(`partner.${id}.q.`),
  }))
  const days = fields.has("asksDays") ? fields.getAll("days") : undefined
  return {
    reply: text("reply"),
    days,
    answers: answersOf("q."),
    guests,
    partners,
    diet: text("diet"),
    accessNeeds: text("accessNeeds"),
  }
}

export const Group = ({ title, children }: { title: string; children: ReactNode }): ReactElement => (
  <fieldset className="link-options">
    <legend>{title}</legend>
    {children}
  </fieldset>
)

/** A radio button that need not be chosen, because somebody who declines answers nothing else. */
const Radio = ({
  children,
  ...input
}: {
  name: string
  value: string
  defaultChecked: boolean
  disabled?: boolean
  children: ReactNode
}): ReactElement => (
  <label className="link-tick flex min-h-11 items-center gap-2">
    <input type="radio" {...input} className="h-6 w-6 shrink-0" />
    <span className="min-w-0 break-words">{children}</span>
  </label>
)

function QuestionFields({
  page,
  words: { t, locale },
  question,
  who,
  prefix,
}: Props & { question: OwnQuestion; who?: Attendee; prefix: string }): ReactElement {
  const { id, label, kind, options } = question
  const name = `${prefix}q.${id}`
  const isOffered = (value: string): boolean => kind === "TEXT" || options.some((option) => option.id === value)
  const values = who ? valuesOf(who, id).filter(isOffered) : []
  if (kind === "TEXT") return <LongText name={name} label={label} value={values[0]} max={GUEST_LIST_LIMITS.text} />
  const holdsOther =
    (kind === "CHOICE" || kind === "MEAL") &&
    who !== undefined &&
    isExpected(who.reply) &&
    who.answers.some((answer) => answer.questionId === id && !answer.isWaiting)
  const hintOf = ({ id: optionId, places, startsAt }: OwnQuestion["options"][number]): string => {
    const demand = page.demands.get(optionId)
    const own = who && isExpected(who.reply) ? who.answers.find(({ value }) => value === optionId) : undefined
    const left = (places ?? 0) - (demand?.taken ?? 0)
    const awaited = own && who?.answers.find((answer) => heldUntil(who, answer) === own)
    if (awaited) {
      const until = t("own.heldUntil", { title: valueText(question, awaited.value, t) })
      return [startsAt && dayAndTime(startsAt, page.event.zone, locale), until].filter(Boolean).join(" · ")
    }
    const state = own?.isWaiting
      ? t("own.waiting", { position: (demand?.waiting.indexOf(own.id) ?? 0) + 1 })
      : own
        ? t("own.hasPlace")
        : left > 0
          ? t("places.left", { count: left })
          : t(holdsOther ? "own.fullInstead" : "own.full")
    return [startsAt && dayAndTime(startsAt, page.event.zone, locale), places !== null && state]
      .filter(Boolean)
      .join(" · ")
  }
  return (
    <Group title={label}>
      {options.map((option) => {
        const text = (
          <>
            {valueText(question, option.id, t)} <small>{hintOf(option)}</small>
          </>
        )
        const isChosen = values.includes(option.id)
        return kind === "MULTIPLE" ? (
          <Tick key={option.id} name={name} value={option.id} isTicked={isChosen}>
            {text}
          </Tick>
        ) : (
          <Radio key={option.id} name={name} value={option.id} defaultChecked={isChosen} disabled={option.hasBegun}>
            {text}
          </Radio>
        )
      })}
      {kind === "CHOICE" ? (
        <Radio name={name} value="" defaultChecked={values.length === 0}>
          {t("own.none")}
        </Radio>
      ) : null}
    </Group>
  )
}

const dietOf = ({ page, words }: Props, who?: Attendee): string =>
  fieldText("diet", page.needs.get(who?.id ?? "")?.diet, wordsFor(words.locale, "people"))

function GuestFields({ at, ...props }: Props & { at: number }): ReactElement {
  const {
    page,
    words: { t },
  } = props
  const guest = page.guests[at]
  const occasion = occasionOfGuests(page)
  const prefix = `guest${at}.`
  const fields = (
    <>
      {occasion ? <small className="block text-ink-2">{t("own.guestOnlyAt", { option: occasion.label })}</small> : null}
      <Hidden values={{ [`${prefix}id`]: guest?.id }} />
      {guest?.guestOfId ? (
        MEMBER_REPLIES.map((reply) => (
          <Radio
            key={reply}
            name={`${prefix}reply`}
            value={reply}
            defaultChecked={reply === shownReply(guest, page.guests)}
          >
            {t(`own.guestReply.${reply}`)}
          </Radio>
        ))
      ) : (
        <Tick name={`${prefix}comes`} isTicked={guest !== undefined}>
          {t(guest ? "own.guestComes" : "own.guestUnnamed")}
        </Tick>
      )}
      <Line
        name={`${prefix}name`}
        label={t("own.guestName")}
        max={NAME_LIMIT}
        value={guest?.isUnnamed ? "" : guest?.name}
      />
      {ofGuests(page).map((question) => (
        <QuestionFields key={question.id} {...props} {...{ question, prefix }} who={guest} />
      ))}
      <Line name={`${prefix}diet`} label={t("own.guestDiet")} max={FIELDS.diet.limit} value={dietOf(props, guest)} />
    </>
  )
  if (guest) return <Group title={t("own.guest", { number: at + 1 })}>{fields}</Group>
  return (
    <details className="link-options">
      <summary className="flex min-h-11 items-center text-blue">
        {t(at === 0 ? "own.addGuest" : "own.addAnother")}
      </summary>
      {fields}
    </details>
  )
}

/** Half of a couple follows the holder's reply unless they differ already. In a larger party one person's no changes nobody else's. */
function PartnerFields({ partner, ...props }: Props & { partner: Partner }): ReactElement {
  const { page, words } = props
  const { t } = words
  const prefix = `partner.${partner.id}.`
  const follows = page.partners.length === 1 && [page.own.reply, "NONE"].includes(partner.reply)
  const chosen = follows ? "SAME" : partner.reply
  return (
    <Group title={t("own.partner.comes", { name: partner.name })}>
      <Hidden values={{ partner: partner.id }} />
      {MEMBER_REPLIES.map((reply) => (
        <Radio key={reply} name={`${prefix}reply`} value={reply} defaultChecked={reply === chosen}>
          {t(`own.partner.${reply}`)}
        </Radio>
      ))}
      {ofGuests(page).map((question) => (
        <QuestionFields key={question.id} {...props} {...{ question, prefix }} who={partner} />
      ))}
      <Line
        name={`${prefix}diet`}
        label={t("own.partner.diet", { name: partner.name })}
        max={FIELDS.diet.limit}
        value={dietOf(props, partner)}
      />
    </Group>
  )
}

/** Days, choices, needs and guests: what an attendee's reply and a registration both ask. They work without scripts. */
export function AnswerFields(props: Props): ReactElement {
  const { page, words } = props
  const { own, days } = page
  const { t, locale } = words
  return (
    <>
      {days.length > 1 ? (
        <Group title={t("own.days")}>
          <Hidden values={{ asksDays: "yes" }} />
          {own.answers.length > 0 && own.personId ? (
            <small className="block text-ink-2">{t("own.daysHint")}</small>
          ) : null}
          {days.map((day) => (
            <Tick key={day} name="days" value={day} isTicked={!own.absentDays.includes(day)}>
              {dayText(day, locale)}
            </Tick>
          ))}
        </Group>
      ) : null}
      {page.questions.map((question) => (
        <QuestionFields key={question.id} {...props} question={question} who={own} prefix="" />
      ))}
      <Line name="diet" label={t("own.diet")} max={FIELDS.diet.limit} value={dietOf(props, own)} />
      <Line
        name="accessNeeds"
        label={t("own.accessNeeds")}
        max={FIELDS.accessNeeds.limit}
        value={page.needs.get(own.id)?.accessNeeds}
      />
      {page.partners
        .filter(({ isAnsweredFor }) => isAnsweredFor)
        .map((partner) => (
          <PartnerFields key={partner.id} {...props} partner={partner} />
        ))}
      {[...Array(mostGuestsOf(page)).keys()].map((at) => (
        <GuestFields key={at} {...props} at={at} />
      ))}
    </>
  )
}
