import { useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { Button } from "@/components/ui/button"
import type { JoinDetails } from "@/lib/kernel/joining/details"
import { readChosenInvitation } from "@/lib/kernel/joining/form-edits"
import type { Invitation } from "@/lib/kernel/joining/invitation"
import { officeProfile } from "@/lib/kernel/office-profile"

const MOST_LINKS = 10

export const hasChoices = ({ choices, corrections }: Invitation): boolean => choices.length + corrections.length > 0

type Props = { pasted: Invitation & { text: string }; onChoose: (details: JoinDetails) => void }

/** Asks what a pasted text means: one of its links, or its invitation with or without a correction. */
export function JoinChoices({ pasted: { text, details, choices, corrections }, onChoose }: Props): ReactElement {
  const t = useTranslations("joining")
  const button = (label: string, read: () => JoinDetails): ReactElement => (
    <Button key={label} type="button" className="h-auto min-w-0 justify-start py-1" onClick={() => onChoose(read())}>
      <span className="line-clamp-2 whitespace-normal text-left [overflow-wrap:anywhere]">{label}</span>
    </Button>
  )
  const codesOf = (version: JoinDetails): string =>
    t("codes", {
      number: version.joinNumber || "none",
      passcode: version.joinPasscode || "none",
      isQuoted: String(version === details),
    })
  return (
    <fieldset className="m-0 grid min-w-0 gap-1 border-0 p-0 sm:col-span-2">
      <legend className="mb-1 p-0 text-sm">{t(corrections.length > 0 ? "chooseCodes" : "choose")}</legend>
      {corrections.length > 0
        ? [...corrections, details].map((version) => button(codesOf(version), () => version))
        : choices
            .slice(0, MOST_LINKS)
            .map((link) => button(link, () => readChosenInvitation(text, link, officeProfile().country)))}
    </fieldset>
  )
}
