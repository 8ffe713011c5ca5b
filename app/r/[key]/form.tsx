import type { ReactElement } from "react"
import { AnswerFields, readReply } from "@/app/_link/reply-fields"
import { Line, Send } from "@/components/ui/link-fields"
import { STRANGER } from "@/lib/core/guest-list/rules/own"
import { dayText } from "@/lib/core/guest-list/rules/words"
import type { Answers, Attendee, Newcomer, OwnReply } from "@/lib/core/guest-list/schema"
import type { ShownForm } from "@/lib/core/guest-list/schema/own"
import { FIELDS, NAME_LIMIT } from "@/lib/core/people/schema/fields"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import type { RegistrationPage } from "@/lib/workflows/registration/queries/open"

/** The posted fields, not yet validated. */
export type Typed = Newcomer & { readonly reply: OwnReply }

/** A stranger has no guests on the list, so their ids are dropped. */
export function readRegistration(fields: URLSearchParams): Typed {
  const text = (name: string): string => (fields.get(name) ?? "").trim()
  const { guests, partners: _, ...reply } = readReply(fields)
  return {
    name: text("name"),
    unit: text("unit"),
    email: text("email"),
    phone: text("phone"),
    reply: { ...reply, reply: "COMING", guests: guests.map(({ id: _, ...guest }) => guest) },
  }
}

const typedAttendee = (id: string, name: string, answers: Answers): Attendee => ({
  ...STRANGER,
  id,
  name,
  answers: Object.entries(answers).flatMap(([questionId, values]) =>
    values.filter(Boolean).map((value) => ({ id: "", questionId, value, isWaiting: false })),
  ),
})

/** The form with what was typed into it, for a refusal. */
function filledIn(page: ShownForm, { days = [...page.days], answers, guests, ...needs }: OwnReply): ShownForm {
  const absentDays = page.days.filter((day) => !days.includes(day))
  return {
    ...page,
    own: { ...typedAttendee("own", "", answers), absentDays },
    guests: guests.map((guest, at) => typedAttendee(`guest${at}`, guest.name, guest.answers)),
    needs: new Map<string, Pick<OwnReply, "diet" | "accessNeeds">>([
      ["own", needs],
      ...guests.map(({ diet }, at) => [`guest${at}`, { diet, accessNeeds: "" }] as const),
    ]),
  }
}

type Props = { page: RegistrationPage; locale: Locale; typed?: Typed }

export function RegistrationForm({ page, locale, typed }: Props): ReactElement {
  const t = wordsFor(locale, "registration")
  const { isByMail, isFull, form, privacyNote } = page
  return (
    <form method="post" action="?">
      {isFull ? (
        <p className="m-0 mb-3 rounded-lg border border-amber bg-amber-soft px-3 py-2">{t("form.full")}</p>
      ) : null}
      <Line name="name" label={t("form.name")} max={NAME_LIMIT} value={typed?.name} required />
      <Line
        name="email"
        type="email"
        label={t("form.email")}
        max={FIELDS.email.limit}
        value={typed?.email}
        required={isByMail}
      />
      {isByMail ? null : (
        <Line
          name="phone"
          type="tel"
          label={t("form.phone")}
          hint={t("form.contact")}
          max={FIELDS.phone.limit}
          value={typed?.phone}
        />
      )}
      <Line name="unit" label={t("form.unit")} max={FIELDS.unit.limit} value={typed?.unit} />
      <AnswerFields
        page={typed ? filledIn(page, typed.reply) : page}
        words={{ t: wordsFor(locale, "guestList"), locale }}
      />
      <h2 className="m-0 mt-3 font-semibold text-[1em]">{t("form.privacy")}</h2>
      <p className="m-0 mb-3 whitespace-pre-line break-words text-ink-2">{privacyNote}</p>
      <Send>{t("form.send")}</Send>
      {form.lastDay ? <p className="text-ink-2">{t("form.until", { day: dayText(form.lastDay, locale) })}</p> : null}
    </form>
  )
}
