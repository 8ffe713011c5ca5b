import { getTranslations } from "next-intl/server"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { TextField } from "@/components/ui/field"
import { Panel } from "@/components/ui/panel"
import { mayRunDirectory } from "@/lib/core/directory/policy"
import { standingLinksFor } from "@/lib/core/directory/queries/standing-links"
import type { LinkHolder } from "@/lib/core/directory/schema/inputs"
import type { Actor } from "@/lib/kernel/actor"
import { baseUrl } from "@/lib/platform/base-url"
import { issueStandingLinkAction, revokeStandingLinkAction } from "../actions"

/** 长期链接 of a person or a unit that the actor sees: makes it, shows it, or revokes it. */
export async function StandingLinkPanel({ actor, holder }: { actor: Actor; holder: LinkHolder }) {
  if (!mayRunDirectory(actor)) return null
  const t = await getTranslations("directory.link")
  const links = await standingLinksFor(actor, holder)
  return (
    <Panel padded title={t("title")}>
      <div className="flex flex-col gap-3">
        <p className="m-0 text-ink-2 text-sm">{t("personId" in holder ? "personLead" : "unitLead")}</p>
        {links.map(({ id, path, createdByName: name }) =>
          path ? (
            <TextField key={id} readOnly label={t("address")} hint={t("reach", { name })} value={baseUrl() + path} />
          ) : (
            <p key={id} className="m-0">
              {t("hidden", { name })}
            </p>
          ),
        )}
        <div>
          {links.length === 0 ? (
            <ActionButton label={t("issue")} action={issueStandingLinkAction} input={{ holder }} />
          ) : (
            <FormDialog
              tone="danger"
              label={t("revoke")}
              lead={t("revokeLead")}
              submit={t("revoke")}
              done={t("revoked")}
              action={revokeStandingLinkAction}
              fixed={{ holder }}
            />
          )}
        </div>
      </div>
    </Panel>
  )
}
