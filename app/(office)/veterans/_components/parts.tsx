import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { FileLink } from "@/components/ui/file-link"
import { NameLink } from "../../directory/_components/frame"

export const VeteranLink = ({ personId, children }: { personId: string; children: string }) => (
  <span className="whitespace-nowrap">
    <NameLink href={`/veterans/people/${personId}`}>{children}</NameLink>
  </span>
)

/** A second, smaller line of a cell. */
export const Aside = ({ children }: { children: ReactNode }) =>
  children ? <span className="block whitespace-pre-line text-ink-2 text-sm">{children}</span> : null

/** The buttons that print a list and export it. `search`: what the address asks for. */
export function PaperLinks({ search }: { search: string }) {
  const t = useTranslations("veterans")
  return (
    <>
      <FileLink href={`/veterans/paper?${search}`}>{t("paper.print")}</FileLink>
      <FileLink href={`/veterans/paper?${search}&format=xlsx`}>{t("paper.export")}</FileLink>
    </>
  )
}

/** What a field proposes of the cars' places. */
export const PlaceList = ({ id, places }: { id: string; places: readonly string[] }) => (
  <datalist id={id}>
    {places.map((name) => (
      <option key={name} value={name} />
    ))}
  </datalist>
)
