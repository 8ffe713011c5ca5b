import { getLocale, getTranslations } from "next-intl/server"
import { Callout } from "@/components/ui/panel"
import { listed } from "@/lib/kernel/listed"
import type { RostrumAlarm } from "@/lib/seating/rules/release/difference"

/** 主席台 changed after approval: the people, the approved release, and what to do. */
export async function RostrumNotice({ alarm, action }: { alarm: RostrumAlarm; action?: React.ReactNode }) {
  const t = await getTranslations("releases")
  const locale = await getLocale()
  const { number, people, names } = alarm
  return (
    <Callout tone="seal" title={t("alarm.title")} action={action}>
      <p className="m-0">
        {t("alarm.text", { number, people, names: listed(names, locale), more: people > names.length ? "yes" : "no" })}
      </p>
    </Callout>
  )
}
