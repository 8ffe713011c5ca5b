import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { createFeedAction, revokeFeedAction } from "@/app/(office)/feeds/actions"
import { FeedDialog } from "@/components/core/feeds/feed-dialog"
import { paperAddress } from "@/components/session/documents/paper-address"
import { LinkButton } from "@/components/ui/button"
import { FactList } from "@/components/ui/fact-list"
import { FileLink } from "@/components/ui/file-link"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { mayIssueLinks } from "@/lib/core/accounts/policy"
import { feedLinksOf } from "@/lib/core/accounts/store/feed-links"
import { mayRunEvent, maySeePersonalData } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { type Assembly, assemblyOf, hasGuestList } from "@/lib/core/events/rules/assembly"
import { isVisit } from "@/lib/core/events/schema"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { rosterPersonFor } from "@/lib/core/people/queries/roster"
import { categoryLabel } from "@/lib/core/people/rules/categories"
import { fieldLabel } from "@/lib/core/people/rules/field-label"
import { fieldText } from "@/lib/core/people/rules/field-text"
import type { RosterRow } from "@/lib/core/people/schema"
import { FIELD_NAMES, type FieldName } from "@/lib/core/people/schema/fields"
import { revealPhone } from "@/lib/core/people/store/reveal"
import { requireActor } from "@/lib/platform/auth"
import { baseUrl } from "@/lib/platform/base-url"
import { clock } from "@/lib/platform/clock"
import { linkCheckFor } from "@/lib/workflows/links/queries/helped"
import { wholePersonFor } from "@/lib/workflows/privacy/queries/person"
import { PeriodsPanel } from "../../notices/periods-panel"
import { EditPerson } from "../edit-person"
import { PersonalData } from "./personal-data"
import { PersonalLink } from "./personal-link"

type Params = Promise<{ eventId: string; participationId: string }>

export async function generateMetadata() {
  return { title: (await getTranslations("people"))("title") }
}

export default async function PersonPage({ params }: { params: Params }) {
  const actor = await requireActor()
  const { eventId, participationId } = await params
  const found = await rosterPersonFor(actor, eventId, participationId)
  if (!found) notFound()
  // The form shows the whole number.
  if (found.person.phone !== "" && (await officeSettingsOf()).maskPhones)
    await revealPhone(actor, { eventId, id: participationId }, clock.now())
  const whole = await wholePersonFor(actor, { eventId, participationId })
  const t = await getTranslations("people")
  const { mayEdit, groups, person } = found
  const calendar = { kind: "PERSON", subjectId: person.personId } as const
  const [feeds, access] = await Promise.all([feedLinksOf(actor, calendar), eventFor(actor, eventId)])
  const ofVisit = access !== null && isVisit(access.event)
  const isGuest = ofVisit && person.category === "INVITED"
  const lead = [categoryLabel(person.category, assemblyOf(found.event), t), person.groupName, person.duty]
    .filter(Boolean)
    .join(" · ")
  return (
    <>
      <PageHead
        title={person.displayName}
        lead={lead}
        actions={
          <>
            {access && !ofVisit && mayRunEvent(actor, access.membership) ? (
              <LinkButton href={`/events/${eventId}/change?who=${person.id}`}>{t("lateChange")}</LinkButton>
            ) : null}
            {access && !isGuest && maySeePersonalData(actor, access.membership) ? (
              <LinkButton href={`/directory/people/${person.personId}`}>
                {(await getTranslations("directory"))("person.open")}
              </LinkButton>
            ) : null}
            {access && hasGuestList(access.event) && mayIssueLinks(actor, access.membership) ? (
              <FileLink href={paperAddress(eventId, "attendance", { paper: "badges", person: person.id })}>
                {(await getTranslations("attendance.desk"))("badge")}
              </FileLink>
            ) : null}
            {feeds === null ? null : (
              <FeedDialog
                subject={calendar}
                links={feeds}
                origin={baseUrl()}
                actions={{ create: createFeedAction, revoke: revokeFeedAction }}
              />
            )}
          </>
        }
      />
      {access ? <PeriodsPanel actor={actor} access={access} participationId={person.id} className="mb-4" /> : null}
      {mayEdit ? (
        <EditPerson
          key={person.id}
          eventId={eventId}
          person={person}
          groups={groups}
          inUse={found.columns}
          keptFields={found.keptFields}
        />
      ) : (
        <ReadOnly person={person} assembly={assemblyOf(found.event)} back={`/events/${eventId}/people`} />
      )}
      {person.keptColumns && !mayEdit ? (
        <Panel padded className="mt-4" title={t("import.keptColumns")}>
          <FactList rows={person.keptColumns.map(({ heading, text }) => [heading, text] as const)} />
        </Panel>
      ) : null}
      {mayEdit ? (
        <PersonalLink
          origin={await loadLinkAddress()}
          eventId={eventId}
          participationId={person.id}
          personId={person.personId}
          name={person.name}
          check={await linkCheckFor(actor, { personId: person.personId })}
        />
      ) : null}
      {whole.ok ? <PersonalData person={whole.value} target={{ eventId, participationId: person.id }} /> : null}
    </>
  )
}

/** Said in the head of the page already. */
const IN_HEAD: readonly FieldName[] = ["name", "category", "groupName", "duty"]

async function ReadOnly({ person, assembly, back }: { person: RosterRow; assembly: Assembly; back: string }) {
  const t = await getTranslations("people")
  return (
    <Panel padded>
      <dl className="m-0 grid gap-x-6 gap-y-1.5" style={{ gridTemplateColumns: "auto 1fr" }}>
        {FIELD_NAMES.filter((field) => !IN_HEAD.includes(field))
          .map((field) => ({ field, text: fieldText(field, person[field], t) }))
          .filter(({ text }) => text !== "")
          .map(({ field, text }) => (
            <div key={field} className="contents">
              <dt className="text-ink-2">{fieldLabel(field, assembly, t)}</dt>
              <dd className="m-0">{text}</dd>
            </div>
          ))}
      </dl>
      <p className="mt-4 mb-0">
        <LinkButton href={back}>{t("form.back")}</LinkButton>
      </p>
    </Panel>
  )
}
