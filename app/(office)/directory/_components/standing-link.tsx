import { getLocale, getTranslations } from "next-intl/server"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { TextField } from "@/components/ui/field"
import { Callout, Panel } from "@/components/ui/panel"
import { EndedLinksReport } from "@/components/workflows/links/ended-links"
import { LinkCheckNote, ReplaceAllLinks } from "@/components/workflows/links/holder-tools"
import { mayRunDirectory } from "@/lib/core/directory/policy"
import type { LinkHolder } from "@/lib/core/directory/schema/inputs"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import type { Actor } from "@/lib/kernel/actor"
import { listed } from "@/lib/kernel/listed"
import { linkCheckFor } from "@/lib/workflows/links/queries/helped"
import { standingLinksFor } from "@/lib/workflows/links/store/addresses"
import { issueStandingLinkAction, revokeStandingLinkAction } from "../actions"
import { replaceAllLinksAction, unlockHolderAction } from "../links/actions"

/** 长期链接 of a person or a unit that the actor sees: makes it, shows it, and revokes a unit's or replaces all of a person's. */
export async function StandingLinkPanel({ actor, holder }: { actor: Actor; holder: LinkHolder }) {
  if (!mayRunDirectory(actor)) return null
  const t = await getTranslations("directory.link")
  const locale = await getLocale()
  const origin = await loadLinkAddress()
  const links = await standingLinksFor(actor, holder)
  return (
    <Panel padded title={t("title")}>
      <EndedLinksReport>
        <div className="flex flex-col gap-3">
          <p className="m-0 text-ink-2 text-sm">{t("personId" in holder ? "personLead" : "unitLead")}</p>
          {links.map(({ id, path, nouns, outsiders }) =>
            path ? (
              <div key={id} className="flex flex-col gap-2">
                {origin ? (
                  <TextField
                    readOnly
                    label={t("address")}
                    hint={t(nouns ? "limited" : "reach")}
                    value={origin + path}
                  />
                ) : null}
                <a href={path} target="_blank" rel="noreferrer" className="self-start py-1 text-blue underline">
                  {t("preview")}
                </a>
                {outsiders.length > 0 ? (
                  <Callout tone="amber">{t("outsiders", { names: listed(outsiders, locale) })}</Callout>
                ) : null}
              </div>
            ) : (
              <p key={id} className="m-0">
                {t("hidden")}
              </p>
            ),
          )}
          <LinkCheckNote check={await linkCheckFor(actor, holder)} unlock={unlockHolderAction} />
          <div className="flex flex-wrap gap-2">
            {links.length === 0 ? (
              <ActionButton label={t("issue")} action={issueStandingLinkAction} input={{ holder }} />
            ) : null}
            {"personId" in holder ? (
              <ReplaceAllLinks personId={holder.personId} action={replaceAllLinksAction} />
            ) : null}
            {"unit" in holder && links.length > 0 ? (
              <FormDialog
                tone="danger"
                label={t("revoke")}
                lead={t("revokeLead")}
                submit={t("revoke")}
                done={t("revoked")}
                action={revokeStandingLinkAction}
                fixed={{ holder }}
              />
            ) : null}
          </div>
        </div>
      </EndedLinksReport>
    </Panel>
  )
}
