import { getTranslations } from "next-intl/server"
import { createFeedAction, revokeFeedAction, saveProgrammeChoicesAction } from "@/app/(office)/feeds/actions"
import { FeedLinks } from "@/components/core/feeds/feed-links"
import { ActionForm } from "@/components/ui/action-form"
import { CheckField } from "@/components/ui/field"
import { Panel } from "@/components/ui/panel"
import { feedLinksOf } from "@/lib/core/accounts/store/feed-links"
import { loadProgrammeChoices } from "@/lib/core/accounts/store/programme-choices"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import type { Actor } from "@/lib/kernel/actor"
import { baseUrl } from "@/lib/platform/base-url"

const ACTIONS = { create: createFeedAction, revoke: revokeFeedAction }

/** Turns the link to the public programme on and off, and chooses what it shows. Shown to those who edit the event's meetings. */
export async function ProgrammePanel({ actor, eventId }: { actor: Actor; eventId: string }) {
  const subject = { kind: "PROGRAMME", subjectId: eventId } as const
  const [links, t] = await Promise.all([feedLinksOf(actor, subject), getTranslations("exchange")])
  const address = await loadLinkAddress()
  // A link that exists can still be revoked.
  if (!links || (address === null && links.length === 0)) return null
  const choices = await loadProgrammeChoices(eventId)
  return (
    <Panel title={t("feeds.open.PROGRAMME")}>
      <FeedLinks subject={subject} links={links} origin={address ?? baseUrl()} actions={ACTIONS} />
      {choices ? (
        <div className="border-line border-t px-4 py-3">
          <ActionForm
            action={saveProgrammeChoicesAction}
            fixed={{ eventId }}
            submit={t("feeds.choices.save")}
            done={t("feeds.choices.saved")}
          >
            {(["showsDetails", "offersRegistration"] as const).map((name) => (
              <CheckField key={name} name={name} label={t(`feeds.choices.${name}`)} defaultChecked={choices[name]} />
            ))}
          </ActionForm>
        </div>
      ) : null}
    </Panel>
  )
}
