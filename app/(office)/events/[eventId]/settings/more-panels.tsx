import { useTranslations } from "next-intl"
import { getTranslations } from "next-intl/server"
import { paperAddress } from "@/components/session/documents/paper-address"
import { ActionForm } from "@/components/ui/action-form"
import { TextField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import { FileLink } from "@/components/ui/file-link"
import { Panel } from "@/components/ui/panel"
import type { EventHead } from "@/lib/core/events/schema"
import { limitSettings } from "@/lib/core/events/schema/limits"
import { currentLocale } from "@/lib/platform/i18n"
import { behindLines } from "@/lib/workflows/event-file/queries/parts"
import { saveLimitsAction } from "../readiness/actions"

export function LimitsPanel({
  event: {
    id,
    settings: { limits },
  },
}: {
  event: EventHead
}) {
  const t = useTranslations("readiness")
  return (
    <Panel padded title={t("limits.title")} aside={t("limits.lead")}>
      <ActionForm action={saveLimitsAction} fixed={{ eventId: id }} submit={t("limits.save")} done={t("limits.saved")}>
        <FieldGroup least={210}>
          {limitSettings.keyof().options.map((name) => (
            <TextField
              key={name}
              name={`limits.${name}`}
              type="number"
              min={0}
              max={limitSettings.shape[name].unwrap().maxValue ?? undefined}
              required
              label={t(`limits.${name}`)}
              defaultValue={limits[name]}
            />
          ))}
        </FieldGroup>
      </ActionForm>
    </Panel>
  )
}

export async function EventFilePanel({ event: { id } }: { event: EventHead }) {
  const [t, locale] = await Promise.all([getTranslations("events.file"), currentLocale()])
  const behind = await behindLines(id, false, locale)
  return (
    <Panel padded title={t("title")} aside={t("lead")}>
      <div className="flex flex-wrap gap-2">
        <FileLink href={paperAddress(id, "event-file", {})}>{t("export")}</FileLink>
        <FileLink href={paperAddress(id, "event-file", { personal: "no" })}>{t("exportWithout")}</FileLink>
      </div>
      {behind.map((line) => (
        <p key={line} className="mt-3 mb-0 text-ink-2 text-sm">
          {line}
        </p>
      ))}
    </Panel>
  )
}
