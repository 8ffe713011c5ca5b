import { useTranslations } from "next-intl"
import { type ReactElement, useId } from "react"
import { classNames } from "@/components/ui/class-names"
import { linesAboutCodes } from "@/lib/kernel/joining/corrections"
import { canJoinOnline, digitsOf, type JoinDetails } from "@/lib/kernel/joining/details"
import { hasSameCodes, readChosenInvitation } from "@/lib/kernel/joining/form-edits"
import type { Invitation } from "@/lib/kernel/joining/invitation"
import { officeProfile } from "@/lib/kernel/office-profile"

const MOST_LINKS = 10
/** So many characters of a reply are shown. */
const QUOTED = 600

const meetCodeOf = ({ joinUrl }: JoinDetails): string | undefined =>
  /^https:\/\/meet\.google\.com\/([a-z-]+)/.exec(joinUrl)?.[1]

/** A pasted text as it was read, and the details that the form had `before`. */
export type Pasted = Invitation & { text: string; before: JoinDetails }

export const hasChoices = ({ choices, corrections }: Invitation): boolean => choices.length + corrections.length > 0

/** What a correction does to a link that it cannot change with the meeting ID. */
const linkNewsOf = (corrected: JoinDetails, quoted: JoinDetails): "lost" | "kept" | "same" => {
  if (quoted.joinUrl === "" || digitsOf(corrected.joinNumber) === digitsOf(quoted.joinNumber)) return "same"
  if (corrected.joinUrl === "") return "lost"
  return corrected.joinUrl.includes(digitsOf(corrected.joinNumber)) ? "same" : "kept"
}

/** The lines of a reply that are about codes, or else its beginning, to compare with the fields. */
export function QuotedReply({ reply, passcode }: { reply: readonly string[]; passcode: string }): ReactElement {
  const about = linesAboutCodes(reply, passcode)
  const lines = about.length > 0 ? about : reply.filter((line) => line.trim() !== "")
  return (
    <blockquote className="mx-0 my-1 whitespace-pre-line border-line border-l-2 pl-2 text-ink text-sm empty:hidden [overflow-wrap:anywhere] sm:col-span-full">
      {lines.join("\n").slice(0, QUOTED)}
    </blockquote>
  )
}

type Props = { pasted: Pasted; onChoose: (details: JoinDetails) => void }

/** Asks what a pasted text means: one of its links, or its invitation with or without a correction. The form cannot be saved without an answer. */
export function JoinChoices({
  pasted: { text, details, before, choices, corrections, reply },
  onChoose,
}: Props): ReactElement {
  const t = useTranslations("joining")
  const name = useId()
  const option = (label: string, read: () => JoinDetails): ReactElement => (
    <label key={label} className="flex min-h-7 min-w-0 items-center gap-2 text-[15px]">
      <input
        type="radio"
        required
        name={name}
        className="h-4 w-4 shrink-0 accent-seal"
        onChange={() => onChoose(read())}
      />
      <span className={classNames("[overflow-wrap:anywhere]", choices.length > 0 && "line-clamp-2")}>{label}</span>
    </label>
  )
  const codes = (version: JoinDetails, source: "reply" | "invitation" | "form"): ReactElement =>
    option(
      t("codes", {
        number: version.joinNumber || meetCodeOf(version) || "none",
        passcode: version.joinPasscode || "none",
        source,
        link: source === "reply" ? linkNewsOf(version, details) : "same",
      }),
      () => version,
    )
  return (
    <fieldset className="m-0 grid min-w-0 gap-1 rounded-md border border-line px-3 py-2 sm:col-span-2">
      <legend className="float-left p-0 font-semibold text-sm">
        {t(corrections.length > 0 ? "chooseCodes" : "choose")}
      </legend>
      {corrections.length > 0 ? (
        <>
          <QuotedReply reply={reply} passcode={before.joinPasscode} />
          {corrections.map((version) => codes(version, "reply"))}
          {canJoinOnline(before) && hasSameCodes(details, before) ? null : codes(details, "invitation")}
          {canJoinOnline(before) ? codes(before, "form") : null}
          <p className="m-0 text-[13px] text-ink-2">{t("typeInstead")}</p>
        </>
      ) : (
        choices
          .slice(0, MOST_LINKS)
          .map((link) => option(link, () => readChosenInvitation(text, link, officeProfile().country)))
      )}
    </fieldset>
  )
}
