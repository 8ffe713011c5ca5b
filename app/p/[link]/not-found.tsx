import { getTranslations } from "next-intl/server"
import { NoPage } from "@/app/_link/column"

export default async function LinkNotFound() {
  const t = await getTranslations("delegate")
  return <NoPage title={t("gone.title")}>{t("gone.body")}</NoPage>
}
