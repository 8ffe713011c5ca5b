import { getLocale, getTranslations } from "next-intl/server"
import type { ReactElement } from "react"
import { ActionButton } from "@/components/ui/action-form"
import { Callout } from "@/components/ui/panel"
import { signUpChangesFor } from "@/lib/core/presence/queries/sign-ups"
import { listed } from "@/lib/kernel/listed"
import { requireActor } from "@/lib/platform/auth"
import { applySignUpsAction } from "./actions"

const MAX_NAMES = 10

/** Shown while the attendees of sessions differ from the sign-ups in the list of people, or somebody has no group. */
export async function SignUpWarning({ eventId }: { eventId: string }): Promise<ReactElement | null> {
  const changes = await signUpChangesFor(await requireActor(), eventId)
  if (!changes || Object.values(changes).every((gaps) => gaps.length === 0)) return null
  const t = await getTranslations("meetings.signUps")
  const locale = await getLocale()
  return (
    <div className="mb-3 flex flex-col gap-2">
      {changes.updated.length > 0 ? (
        <Callout
          tone="amber"
          action={<ActionButton label={t("apply")} action={applySignUpsAction} input={{ eventId }} />}
        >
          {t("differ", {
            titles: listed(
              changes.updated.map(({ title }) => title),
              locale,
            ),
          })}
        </Callout>
      ) : null}
      {changes.unclear.length > 0 ? (
        <Callout tone="amber">{t("unclear", { titles: listed(changes.unclear, locale) })}</Callout>
      ) : null}
      {changes.unmatched.length > 0 ? (
        <Callout tone="amber">
          {t("unmatched", {
            titles: listed(
              changes.unmatched.map(({ title }) => title),
              locale,
            ),
          })}
        </Callout>
      ) : null}
      {changes.ungrouped.map(({ id, title, names, sessions }) => (
        <Callout key={id} tone="amber">
          {t(sessions > 1 ? "ungrouped" : "missing", {
            title,
            names: listed(names.slice(0, MAX_NAMES), locale),
            more: Math.max(0, names.length - MAX_NAMES),
          })}
        </Callout>
      ))}
    </div>
  )
}
