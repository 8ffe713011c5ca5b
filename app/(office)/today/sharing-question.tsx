import { getTranslations } from "next-intl/server"
import { ActionButton } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { Callout } from "@/components/ui/panel"
import { chooseSharingAction } from "../(settings)/rooms/settings/actions"

/** Asks the administrator of an upgraded installation, once, whether the office shares its directory and calendar. */
export async function SharingQuestion() {
  const t = await getTranslations("directory.sharing")
  const answers = (
    <div className="flex flex-wrap gap-2">
      <LinkButton href="/rooms/settings?topic=sharing">{t("look")}</LinkButton>
      <ActionButton label={t("notNow")} done={t("declined")} action={chooseSharingAction} input={{ on: false }} />
    </div>
  )
  return (
    <div className="mb-4">
      <Callout title={t("question")} action={answers}>
        {t("isOff")}
      </Callout>
    </div>
  )
}
