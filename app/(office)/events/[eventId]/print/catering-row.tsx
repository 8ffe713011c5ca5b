import { getTranslations } from "next-intl/server"
import { PrintLinks } from "@/components/session/documents/print-links"

const FORMATS = { pdf: "PDF", xlsx: "Excel", docx: "Word" }

export async function CateringRow({ eventId, meeting, version }: Record<"eventId" | "meeting" | "version", string>) {
  const t = await getTranslations("documents")
  const what = t("catering.name")
  const links = Object.entries(FORMATS).map(([format, label]) => ({
    what,
    format: label,
    href: `/api/events/${eventId}/documents/catering?${new URLSearchParams({ meeting, version, format })}`,
  }))
  return (
    <li className="px-4 py-3">
      <PrintLinks what={what} opens={({ format }) => t("desk.opens", { what, format })} links={links} />
      <p className="mt-1 mb-0 text-ink-2 text-sm">{t("catering.about")}</p>
    </li>
  )
}
