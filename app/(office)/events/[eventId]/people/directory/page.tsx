import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { BodyFields } from "@/components/core/directory/body-fields"
import { ActionForm, FormDialog } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { SelectField } from "@/components/ui/field"
import { namedOptions, optionsFor } from "@/components/ui/field-group"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { bodyOfEvent, sittingBodies } from "@/lib/core/directory/queries/bodies"
import { keeperChoices } from "@/lib/core/directory/queries/body-pages"
import { offersFor } from "@/lib/core/directory/queries/offers"
import { bodyTitle } from "@/lib/core/directory/rules/words"
import { mayEditArea, mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf, eventTraits } from "@/lib/core/events/rules/assembly"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { officeShares } from "@/lib/core/office/queries/settings"
import { categoryLabel, possibleCategories } from "@/lib/core/people/rules/categories"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { bodyFromEventAction, eventBodyAction } from "./actions"
import { OffersPanel } from "./offers-panel"
import { TakeForms } from "./take-forms"

export async function generateMetadata() {
  return { title: (await getTranslations("directory"))("event.title") }
}

export default async function FromDirectoryPage({ params }: { params: Promise<{ eventId: string }> }) {
  const actor = await requireActor()
  const { eventId } = await params
  const access = await eventFor(actor, eventId)
  if (!access || !mayEditArea(actor, access.membership, "people")) notFound()
  const mayRun = mayRunEvent(actor, access.membership)
  const [kept, own, offers, keepers] = await Promise.all([
    sittingBodies(actor, access.event.startsOn),
    bodyOfEvent(eventId),
    offersFor(actor, eventId, clock.now()),
    keeperChoices(actor, null),
  ])
  const t = await getTranslations("directory")
  const people = await getTranslations("people")
  const bodies = kept.map((body) => ({ id: body.id, name: bodyTitle(body) }))
  const ownChoices = own && !kept.some(({ id }) => id === own.id) ? [own, ...bodies] : bodies
  const { settings } = access.event
  // The people and the body of a small meeting are chosen in its own form.
  const small = isSmallMeeting(access.event)
  const fromList = mayRun ? (
    <FormDialog
      label={t("event.toBody")}
      lead={t("event.toBodyLead")}
      submit={t("save")}
      done={t("saved")}
      action={bodyFromEventAction}
      fixed={{ eventId }}
    >
      <SelectField name="category" label={people("fields.category")}>
        {optionsFor(possibleCategories(assemblyOf(access.event)), (category) =>
          categoryLabel(category, assemblyOf(access.event), people),
        )}
      </SelectField>
      <BodyFields
        shares={await officeShares()}
        body={{
          name: "",
          kind: !eventTraits(access.event).followsCongressRules
            ? "list"
            : settings.attendance.body === "congress"
              ? "congress"
              : "standing",
          term: settings.term,
        }}
        keepers={keepers}
      />
    </FormDialog>
  ) : null
  return (
    <>
      <PageHead
        title={t("event.title")}
        actions={
          small ? null : (
            <>
              {fromList}
              <LinkButton href={`/events/${eventId}/people`}>{people("form.back")}</LinkButton>
            </>
          )
        }
      />
      <div className="flex max-w-4xl flex-col gap-4">
        {offers.length > 0 ? <OffersPanel eventId={eventId} offers={offers} small={small} /> : null}
        {small ? null : <TakeForms eventId={eventId} bodies={bodies} mayOwn={mayRun && !own} />}
        {mayRun && !small && ownChoices.length > 0 ? (
          <Panel padded title={t("event.body")} aside={t("event.bodyLead")}>
            <ActionForm key={own?.id} submit={t("save")} done={t("saved")} action={eventBodyAction} fixed={{ eventId }}>
              <SelectField
                className="max-w-md"
                hideLabel
                name="bodyId"
                label={t("event.body")}
                defaultValue={own?.id ?? ""}
              >
                <option value="">{t("settings.notNamed")}</option>
                {namedOptions(ownChoices)}
              </SelectField>
            </ActionForm>
          </Panel>
        ) : null}
      </div>
    </>
  )
}
