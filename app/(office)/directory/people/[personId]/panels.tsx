import { useTranslations } from "next-intl"
import { PersonPicker } from "@/components/core/directory/person-picker"
import { FormDialog } from "@/components/ui/action-form"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import type { PersonPage } from "@/lib/core/directory/queries/person"
import { bodyTitle, timeOfMember } from "@/lib/core/directory/rules/words"
import { usualEventType } from "@/lib/core/events/rules/assembly"
import { categoryLabel } from "@/lib/core/people/rules/categories"
import { dayOf } from "@/lib/kernel/zoned"
import { NameLink, PersonLink } from "../../_components/frame"
import { mergeAction, removeOtherPhoneAction, splitAction } from "../../actions"

export function OtherPhones({ person: { personId, otherPhones, mayEdit } }: { person: PersonPage }) {
  const t = useTranslations("directory.person")
  return otherPhones.map((phone) => (
    <div key={phone} className="mt-2 flex flex-wrap items-center gap-x-4">
      <span className="text-ink-2">{t("otherPhone")}</span>
      <span>{phone}</span>
      {mayEdit ? (
        <FormDialog
          size="sm"
          tone="quiet"
          label={t("removePhone")}
          about={phone}
          submit={t("removePhone")}
          action={removeOtherPhoneAction}
          fixed={{ personId, phone }}
        />
      ) : null}
    </div>
  ))
}

export function MembershipsPanel({ person }: { person: PersonPage }) {
  const t = useTranslations("directory")
  return (
    <Panel title={t("person.memberships")}>
      <List
        label={t("person.memberships")}
        columns={[t("parts.bodies"), t("member.role"), t("member.rank"), t("member.time")]}
        rows={person.memberships.map((member) => ({
          key: member.id,
          cells: [
            <NameLink key="body" href={`/directory/bodies/${member.bodyId}`}>
              {bodyTitle(member.body)}
            </NameLink>,
            [member.delegation, member.role].filter(Boolean).join(" "),
            member.rank,
            timeOfMember(member, t),
          ],
        }))}
        empty={t("empty.memberships")}
      />
    </Panel>
  )
}

export function EventsPanel({ person: { events } }: { person: PersonPage }) {
  const t = useTranslations("directory")
  const people = useTranslations("people")
  return (
    <Panel title={t("person.events")}>
      <List
        paged={{ found: events.total, page: events.page, pages: events.pages }}
        label={t("person.events")}
        columns={[t("person.event"), t("person.day"), people("fields.category")]}
        rows={events.rows.map(({ id, event, category, group, duty }) => ({
          key: id,
          cells: [
            <NameLink key="event" href={`/events/${event.id}/people/${id}`}>
              {event.title}
            </NameLink>,
            event.startsOn,
            [categoryLabel(category, usualEventType(), people), group?.name, duty].filter(Boolean).join(" · "),
          ],
        }))}
        empty={t("empty.events")}
      />
    </Panel>
  )
}

/** Namesakes who may be the same person, the merge with anybody, and earlier merges with their way back. */
export function MergePanel({ person, zone }: { person: PersonPage; zone: string }) {
  const t = useTranslations("directory.merge")
  const keptId = person.personId
  const merging = {
    lead: t("lead", { name: person.details.name }),
    submit: t("do"),
    done: t("done"),
    action: mergeAction,
  }
  return (
    <Panel padded title={t("title")}>
      <div className="flex flex-col gap-3">
        {person.namesakes.map((other) => (
          <div key={other.personId} className="flex flex-wrap items-center gap-2">
            <span className="min-w-0 flex-1">
              {t("namesake")} <PersonLink person={other} /> {other.unit} {other.post}
            </span>
            <FormDialog
              {...merging}
              size="sm"
              label={t("do")}
              about={`${other.name} ${other.unit}`.trim()}
              fixed={{ keptId, goneIds: [other.personId] }}
            />
          </div>
        ))}
        {person.merges.map(({ id, name, unit, byName, at }) => (
          <div key={id} className="flex flex-wrap items-center gap-2">
            <span className="min-w-0 flex-1">
              {t("earlier", { person: `${name} ${unit}`.trim(), by: byName, day: dayOf(at, zone) })}
            </span>
            <FormDialog
              size="sm"
              label={t("split")}
              about={name}
              lead={t("splitLead")}
              submit={t("split")}
              done={t("splitDone")}
              action={splitAction}
              fixed={{ mergeId: id }}
            />
          </div>
        ))}
        <div>
          <FormDialog {...merging} label={t("other")} fixed={{ keptId }}>
            <PersonPicker single name="goneIds" label={t("pick")} except={keptId} />
          </FormDialog>
        </div>
      </div>
    </Panel>
  )
}
