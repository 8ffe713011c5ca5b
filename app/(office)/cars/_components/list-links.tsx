import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { FileLink } from "@/components/ui/file-link"

/** The import and the exports of the fleet or of the places. */
export async function ListLinks({ list }: { list: "vehicles" | "places" }) {
  const t = await getTranslations("carAccounts")
  return (
    <>
      <LinkButton href={`/cars/import?list=${list}`}>{t("import.open")}</LinkButton>
      <FileLink href={`/cars/export?list=${list}`}>{t("export")}</FileLink>
      {list === "vehicles" ? (
        <>
          <FileLink href="/cars/export?list=drivers">{t("exportDrivers")}</FileLink>
          <LinkButton href="/cars/driver-links">{t("links.title")}</LinkButton>
        </>
      ) : null}
    </>
  )
}
