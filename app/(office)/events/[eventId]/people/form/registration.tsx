import { useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { CopyButton } from "@/components/ui/copy-button"
import { CheckField, TextAreaField } from "@/components/ui/field"
import { Panel } from "@/components/ui/panel"
import type { RegistrationOverview } from "@/lib/workflows/registration/queries/office"
import { REGISTRATION_LIMITS } from "@/lib/workflows/registration/schema"
import { decideRegistrationsAction, saveRegistrationAction } from "./actions"

type Props = { eventId: string; overview: RegistrationOverview }

export function RegistrationSettings({ eventId, overview, isOpen }: Props & { isOpen: boolean }): ReactElement {
  const t = useTranslations("registration")
  const { address, needsApproval, privacyNote, isByMail, unconfirmed } = overview
  return (
    <Panel title={t("settings.title")}>
      <div className="flex flex-col gap-3 p-4">
        <p className="m-0 text-ink-2 text-sm">{t(isByMail ? "settings.byMail" : "settings.withoutMail")}</p>
        {address ? (
          <div className="flex flex-wrap items-center gap-2 text-sm">
            <a href={address} className="min-w-0 break-all text-blue underline">
              {address}
            </a>
            <CopyButton size="sm" label={t("settings.copy")} text={address} />
            {isOpen ? null : <Badge tone="amber">{t("settings.formClosed")}</Badge>}
            {unconfirmed > 0 ? <Badge>{t("settings.unconfirmed", { count: unconfirmed })}</Badge> : null}
          </div>
        ) : null}
        <div>
          <FormDialog
            label={t("settings.open")}
            action={saveRegistrationAction}
            fixed={{ eventId }}
            submit={t("settings.save")}
            done={t("settings.saved")}
          >
            <CheckField name="isOn" label={t("settings.isOn")} defaultChecked={address !== null} />
            {isByMail ? (
              <CheckField name="needsApproval" label={t("settings.needsApproval")} defaultChecked={needsApproval} />
            ) : null}
            <TextAreaField
              name="privacyNote"
              label={t("form.privacy")}
              hint={t("settings.privacyHint")}
              rows={4}
              maxLength={REGISTRATION_LIMITS.note}
              defaultValue={privacyNote}
            />
          </FormDialog>
        </div>
      </div>
    </Panel>
  )
}

export function PendingRegistrations({
  eventId,
  overview: { pending, pendingCount, isFull },
}: Props): ReactElement | null {
  const t = useTranslations("registration.pending")
  if (pending.length === 0) return null
  const action = decideRegistrationsAction
  const contacts = pending.map(({ email, phone }) => email.toLowerCase() || phone)
  const newIds = pending.flatMap(({ id, isListed }, at) =>
    isListed || contacts.indexOf(contacts[at] ?? "") < at ? [] : id,
  )
  const approveAll = (
    <ActionButton
      size="sm"
      label={t("approveAll", { count: newIds.length })}
      action={action}
      input={{ eventId, ids: newIds, isApproved: true }}
      done={t("approved")}
    />
  )
  return (
    <Panel title={t("title", { count: pendingCount })} aside={newIds.length > 1 ? approveAll : null} className="mb-4">
      {isFull ? <p className="m-0 border-line-2 border-b px-4 py-2 text-amber text-sm">{t("full")}</p> : null}
      <ul className="m-0 list-none p-0">
        {pending.map(({ id, name, unit, email, phone, guests, choices, isListed }) => (
          <li key={id} className="flex flex-wrap items-center gap-2 border-line-2 border-b px-4 py-2 last:border-b-0">
            <span className="min-w-0 flex-1 basis-56 break-words">
              <b className="font-semibold">{name}</b>
              <span className="block text-ink-2 text-sm">
                {[unit, email, phone, guests > 0 && t("guests", { count: guests }), ...choices]
                  .filter(Boolean)
                  .join(" · ")}
              </span>
            </span>
            {isListed ? (
              <Badge tone="amber">{t("listed")}</Badge>
            ) : (
              <ActionButton
                size="sm"
                label={t("approve")}
                about={name}
                action={action}
                input={{ eventId, ids: [id], isApproved: true }}
                done={t("approved")}
              />
            )}
            <FormDialog
              size="sm"
              tone="quiet"
              label={t("decline")}
              about={name}
              lead={t("declineLead")}
              action={action}
              fixed={{ eventId, ids: [id], isApproved: false }}
              submit={t("decline")}
            />
          </li>
        ))}
      </ul>
    </Panel>
  )
}
