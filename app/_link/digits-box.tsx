import { Line, Send } from "@/components/ui/link-fields"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import { questionFor } from "@/lib/workflows/links/queries/check"
import { contactFor } from "@/lib/workflows/links/queries/contact"
import type { CheckedHolder, Question } from "@/lib/workflows/links/schema"
import { ResultNote } from "./parts"

export const DIGITS_FIELD = "holderDigits"

type Asked = { name: string; question: Question; contact: Awaited<ReturnType<typeof contactFor>> }
type Props = Asked & { locale: Locale; refused?: string }

/** What the holder is asked, and whom they can ring. That is never their own number. */
export async function digitsQuestion(holder: CheckedHolder, participationId: string | null): Promise<Asked> {
  const contact = await contactFor(participationId, holder.kind === "person" ? holder.id : null)
  const isOwn = holder.phone !== "" && contact?.phone.replace(/\D/g, "").includes(holder.phone.slice(-7))
  return { name: holder.name, question: await questionFor(holder), contact: isOwn ? null : contact }
}

/** The question for an unknown phone. It stands first in its form, so that Enter presses its own button. */
export function DigitsBox({ name, question, contact, locale, refused }: Props) {
  const t = wordsFor(locale, "links")
  return (
    <div data-digits className="mb-3 w-full rounded-lg border border-amber bg-amber-soft p-3 text-left">
      <ResultNote refused={refused} className="mt-0 mb-2" />
      <p className="mt-0 mb-2">{t("check.lead")}</p>
      <Line
        digits
        isNeeded
        type="tel"
        name={DIGITS_FIELD}
        max={4}
        label={t(`check.${question}`, { name })}
        hint={t(`check.${question}Hint`)}
      />
      <Send>{t("check.send")}</Send>
      {contact ? (
        <a href={`tel:${contact.phone.replace(/[^\d+]/g, "")}`} className="mt-2 block py-2 text-blue underline">
          {wordsFor(locale, "delegate")("ring", contact)}
        </a>
      ) : null}
    </div>
  )
}
