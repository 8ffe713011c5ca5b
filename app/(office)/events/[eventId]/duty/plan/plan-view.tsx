import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { TellingButton } from "@/components/core/notices/telling"
import { FormDialog } from "@/components/ui/action-form"
import { Button } from "@/components/ui/button"
import { FactList } from "@/components/ui/fact-list"
import { TextField } from "@/components/ui/field"
import { PageHead } from "@/components/ui/page-head"
import { Callout, Panel } from "@/components/ui/panel"
import { CurrentPreview, PreviewForm, PreviewScope } from "@/components/ui/preview-scope"
import { TickGroups } from "@/components/ui/tick-groups"
import { DayField } from "@/components/ui/when-field"
import type { DutyPageData } from "@/lib/day/duty/queries"
import { dutyFor, rosterProposal } from "@/lib/day/duty/queries"
import { monthAround, monthAsked, rosterPath } from "@/lib/day/duty/rules/places"
import { monthOfShift, type RosterLine, rosterLines } from "@/lib/day/duty/rules/slots"
import type { DutyRole, RosterWish } from "@/lib/day/duty/schema"
import { DUTY_ROLES, rosterWish } from "@/lib/day/duty/schema"
import { listed } from "@/lib/kernel/listed"
import { messageOfData } from "@/lib/kernel/sentence"
import { runAside } from "@/lib/platform/aside"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { refuseTrouble } from "@/lib/platform/trouble"
import { adoptRosterAction, dutyMembersAction } from "../actions"
import { AddOfficePeople } from "../office-parts"
import { Ledgers, RosterTable } from "../tables"

type Props = { eventId: string; asked: Record<string, unknown> }

const propose = runAside("lib/day/duty/queries", { rosterProposal })

async function Proposal({ pageData, wish }: { pageData: DutyPageData; wish: RosterWish }) {
  const { event, facts } = pageData
  const [t, refusals, proposal] = await Promise.all([
    getTranslations("duty"),
    getTranslations("refusals"),
    propose(event, wish, clock.now()).catch(refuseTrouble),
  ])
  if (!proposal.ok)
    return (
      <Callout
        tone="seal"
        title={messageOfData(refusals, proposal.refusal.code, {
          most: Number("most" in proposal.refusal && proposal.refusal.most),
        })}
      />
    )
  const { put, drop, after, agreed, seen } = proposal.value
  const open = put.filter(({ holderId }) => !holderId).length
  const proposed = new Set(put.map(({ id }) => id))
  const lines = rosterLines(after.shifts, pageData.meetings, pageData.event.zone)
  const isProposed = (line?: RosterLine): boolean =>
    line?.shifts.some((shift) => proposed.has(shift?.id ?? "")) ?? false
  // A gap that borders on the proposal is shown with it.
  const shown = lines.filter(
    (line, at) =>
      isProposed(line) ||
      (line.vacant.includes(true) &&
        line.to > pageData.now &&
        [lines[at - 1], lines[at + 1]].some(
          (next) => isProposed(next) && (next?.to === line.from || next?.from === line.to),
        )),
  )
  const gaps = shown.filter(({ vacant, to }) => to > pageData.now && vacant.includes(true)).length
  const replaced = drop.length + facts.shifts.filter(({ id }) => proposed.has(id)).length
  return (
    <>
      <Callout
        tone={open + gaps > 0 ? "amber" : "pine"}
        title={t("proposed", { count: put.length, open, gaps, replaced, agreed })}
        action={
          put.length > 0 && (
            <TellingButton
              tone="primary"
              label={t("adopt")}
              goTo={rosterPath(event.id) + (event.kind === "office" ? `?month=${wish.from.slice(0, 7)}` : "")}
              action={adoptRosterAction}
              input={{ ...wish, seen, eventId: event.id }}
            />
          )
        }
      >
        {t("rules", { hours: facts.restMinutes / 60 })} {put.some(({ provisional }) => provisional) && t("provisional")}
      </Callout>
      <div className="grid grid-cols-1 items-start gap-4 lg:grid-cols-[3fr_2fr]">
        <Panel title={t("proposal")}>
          <RosterTable pageData={pageData} lines={shown} />
        </Panel>
        <div className="flex min-w-0 flex-col gap-4">
          <Ledgers pageData={{ ...pageData, facts: after }} />
        </div>
      </div>
    </>
  )
}

/** Chooses who takes turns and proposes a roster, for an event or for the office. */
export async function PlanView({ eventId, asked }: Props) {
  const pageData = await dutyFor(await requireActor(), eventId, clock.now())
  if (!pageData?.mayPlan) notFound()
  const [t, locale] = await Promise.all([getTranslations("duty"), currentLocale()])
  const { event, facts, nameOf } = pageData
  const wish = rosterWish.safeParse(asked).data
  const ofOffice = event.kind === "office"
  const days = ofOffice
    ? monthAround(monthAsked(asked.month) ?? monthOfShift({ from: pageData.now }, event.zone))
    : { from: event.startsOn, to: event.endsOn }
  const given = wish ?? { from: days.from, to: days.to, leader: "08:00", staff: "08:00 20:00" }
  const members = (role: DutyRole): string[] =>
    facts.members.flatMap((member) => (member.role === role ? member.id : []))
  const things = pageData.leaders.map(({ id, name, unit: groupName }) => ({
    id,
    name,
    group: pageData.staff.some((member) => member.id === id)
      ? groupName || (ofOffice ? t("person") : "—")
      : t("ranked"),
  }))
  return (
    <>
      <PageHead title={t("plan")} lead={t(ofOffice ? "office.planLead" : "planLead")} />
      <div className="flex flex-col gap-4">
        <Panel
          padded
          title={t("members")}
          actions={
            <>
              {ofOffice ? <AddOfficePeople withRole /> : null}
              {ofOffice && things.length === 0 ? null : (
                <FormDialog
                  wide
                  size="sm"
                  label={t("chooseMembers")}
                  submit={t("save")}
                  action={dutyMembersAction}
                  fixed={{ eventId: event.id }}
                >
                  {DUTY_ROLES.map((role) => (
                    <TickGroups
                      key={role}
                      name={role}
                      legend={t(`roles.${role}`)}
                      things={things}
                      given={members(role)}
                    />
                  ))}
                </FormDialog>
              )}
            </>
          }
        >
          <FactList
            rows={DUTY_ROLES.map((role) => [
              t(`roles.${role}`),
              listed(members(role).map(nameOf), locale) || t("none"),
            ])}
          />
        </Panel>
        <PreviewScope>
          <PreviewForm className="flex flex-wrap items-end gap-3">
            {(["from", "to"] as const).map((end) => (
              <DayField
                key={end}
                name={end}
                endField={end === "from" ? "to" : undefined}
                label={t(`days.${end}`)}
                required
                defaultValue={given[end]}
              />
            ))}
            {DUTY_ROLES.map((role) => (
              <TextField
                key={role}
                name={role}
                label={t("changesAt", { role: t(`roles.${role}`) })}
                required
                maxLength={40}
                defaultValue={given[role]}
              />
            ))}
            <Button type="submit" tone={wish ? "plain" : "primary"}>
              {t("propose")}
            </Button>
          </PreviewForm>
          {wish ? (
            <CurrentPreview button={t("propose")}>
              <Proposal pageData={pageData} wish={wish} />
            </CurrentPreview>
          ) : null}
        </PreviewScope>
      </div>
    </>
  )
}
