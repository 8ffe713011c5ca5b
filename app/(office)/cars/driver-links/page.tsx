import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import QRCode from "qrcode"
import { noLinksNote } from "@/app/(office)/no-links-note"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { TextField } from "@/components/ui/field"
import { Callout, EmptyState, Panel } from "@/components/ui/panel"
import { driversToLink } from "@/lib/cars/car-accounts/queries/links"
import { opensNoun } from "@/lib/core/directory/queries/standing-links"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import type { Actor } from "@/lib/kernel/actor"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { standingLinksFor } from "@/lib/workflows/links/store/addresses"
import { AccountFrame } from "../_components/account-parts"
import { driverLinkAction } from "../register/actions"

export async function generateMetadata() {
  return { title: (await getTranslations("carAccounts"))("links.title") }
}

async function LinkCard({ actor, personId, name }: { actor: Actor; personId: string; name: string }) {
  const [link] = await standingLinksFor(actor, { personId })
  const opens = link && opensNoun(link, "car-accounts")
  const t = await getTranslations("carAccounts.links")
  const origin = await loadLinkAddress()
  const address = origin && link?.path && opens ? `${origin}${link.path}/driver` : null
  const code =
    address && `data:image/svg+xml,${encodeURIComponent(await QRCode.toString(address, { type: "svg", margin: 2 }))}`
  const action = link ? (
    <FormDialog
      size="sm"
      tone="danger"
      label={t("revoke")}
      about={name}
      lead={t("revokeLead")}
      submit={t("revoke")}
      done={t("revoked")}
      action={driverLinkAction}
      fixed={{ personId, wanted: false }}
    />
  ) : (
    <ActionButton
      size="sm"
      label={t("issue")}
      about={name}
      action={driverLinkAction}
      input={{ personId, wanted: true }}
    />
  )
  return (
    <Panel padded title={name} actions={action}>
      {address && code ? (
        <div className="flex flex-col gap-2">
          <div
            role="img"
            aria-label={t("code", { name })}
            className="h-40 w-40 bg-contain"
            style={{ backgroundImage: `url("${code}")` }}
          />
          <TextField readOnly label={t("address", { name })} value={address} />
        </div>
      ) : link && !opens ? (
        <Callout tone="amber">{t("closed")}</Callout>
      ) : link?.path ? (
        await noLinksNote()
      ) : (
        <p className="m-0 text-ink-2">{link ? t("hidden") : t("none")}</p>
      )}
    </Panel>
  )
}

export default async function DriverLinksPage() {
  const actor = await requireActor()
  const drivers = (await driversToLink(actor, clock.now())) ?? notFound()
  const t = await getTranslations("carAccounts.links")
  return (
    <AccountFrame part="register" title={t("title")} lead={t("lead")}>
      {drivers.length === 0 ? <EmptyState title={t("empty")} /> : null}
      <div className="grid items-start gap-4 md:grid-cols-2 xl:grid-cols-3">
        {drivers.map((driver) => (
          <LinkCard key={driver.personId} actor={actor} {...driver} />
        ))}
      </div>
    </AccountFrame>
  )
}
