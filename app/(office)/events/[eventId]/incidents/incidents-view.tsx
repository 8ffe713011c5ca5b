import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { FormDialog } from "@/components/ui/action-form"
import { FactList } from "@/components/ui/fact-list"
import { FileLink } from "@/components/ui/file-link"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { mayTakeFiles } from "@/lib/core/events/policy"
import { troubleFor } from "@/lib/day/incidents/queries"
import { contingencyRows, incidentCourse } from "@/lib/day/incidents/rules"
import { USUAL_PLANS } from "@/lib/day/incidents/schema"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { AddOfficePeople } from "../duty/office-parts"
import { PageFindings } from "../page-findings"
import { usualPlansAction } from "./actions"
import { IncidentCard, ReportButton } from "./incident-card"
import { ContingencyCard, ContingencyForm, PlanPeople } from "./plan-card"

/** The contingency plans and incidents of an event, or of the office. */
export async function IncidentsView({ eventId }: { eventId: string }) {
  const actor = await requireActor()
  const desk = (await troubleFor(actor, eventId, clock.now())) ?? notFound()
  const t = await getTranslations("incidents")
  const { plans, officePlans, edits } = desk
  const ofOffice = desk.event.kind === "office"
  const usable = [...plans, ...officePlans]
  // An incident stays on top until its lesson is written.
  const cards = (learnt: boolean) =>
    desk.incidents
      .filter((incident) => {
        const { ended, lesson } = incidentCourse(incident, desk.now)
        return Boolean(ended && lesson) === learnt
      })
      .map((incident) => <IncidentCard key={incident.id} desk={desk} incident={incident} />)
  return (
    <>
      <PageHead
        title={t(ofOffice ? "plans" : "title")}
        lead={t("lead")}
        actions={
          <>
            {usable.length > 0 && mayTakeFiles(actor) ? (
              <FileLink href={`/api/events/${eventId}/documents/incidents`}>{t("printPlans")}</FileLink>
            ) : null}
            {edits && ofOffice ? <AddOfficePeople withRole={false} /> : null}
            {edits ? <ContingencyForm desk={desk} /> : null}
            {edits && plans.length < Object.keys(USUAL_PLANS).length ? (
              <FormDialog
                tone={officePlans.length > 0 ? "plain" : "primary"}
                label={t("addUsual")}
                lead={t("usualLead")}
                submit={t("save")}
                action={usualPlansAction}
                fixed={{ eventId }}
              >
                <PlanPeople desk={desk} />
              </FormDialog>
            ) : null}
          </>
        }
      />
      <div className="flex flex-col gap-4">
        <Panel padded title={t("report")}>
          <div className="flex flex-wrap gap-2">
            {[...usable, undefined].map((plan) => (
              <ReportButton key={plan?.id ?? ""} desk={desk} plan={plan} />
            ))}
          </div>
        </Panel>
        {cards(false)}
        {usable.length === 0 ? <EmptyState title={t("noPlans")}>{t("usualLead")}</EmptyState> : null}
        <div className="grid grid-cols-1 gap-4 lg:grid-cols-2">
          {plans.map((plan) => (
            <ContingencyCard key={plan.id} desk={desk} plan={plan} />
          ))}
          {officePlans.map((plan) => (
            <Panel key={plan.id} padded title={plan.title} aside={t("ofOffice", { number: plan.version })}>
              <FactList rows={contingencyRows(plan, desk.nameOf, t)} />
            </Panel>
          ))}
        </div>
        {cards(true)}
      </div>
      {ofOffice ? null : <PageFindings actor={actor} eventId={eventId} page="here" mendedAt={["incidents"]} />}
    </>
  )
}
