import { useLocale, useTranslations } from "next-intl"
import { ActionButton, ActionForm, FormDialog } from "@/components/ui/action-form"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import { List } from "@/components/ui/list/list"
import { Callout, Panel } from "@/components/ui/panel"
import { DayField, TimeField } from "@/components/ui/when-field"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import type { Participant } from "@/lib/core/people/schema"
import { SEXES } from "@/lib/core/people/schema/fields"
import { groupedBy } from "@/lib/kernel/grouped"
import { enumerated, listed } from "@/lib/kernel/listed"
import { groupNamer } from "@/lib/logistics/lodging/queries/group-name"
import type { LodgingPageData } from "@/lib/logistics/lodging/queries/page-data"
import { usualNights } from "@/lib/logistics/lodging/rules/needs"
import { dayText, lodgingWords } from "@/lib/logistics/lodging/rules/words"
import type { Nights } from "@/lib/logistics/lodging/schema"
import { endGroupNeedAction, saveBedNeedAction, saveGroupNeedAction, saveSingleRuleAction } from "../actions"

type Props = { pageData: LodgingPageData }

function NightFields({ arrivesOn, leavesOn }: Nights) {
  const t = useTranslations("lodging")
  return (
    <>
      <DayField name="arrivesOn" label={t("need.arrivesOn")} required defaultValue={arrivesOn} />
      <DayField name="leavesOn" label={t("need.leavesOn")} required defaultValue={leavesOn} />
    </>
  )
}

/** The nights of whole delegations and categories. */
export function GroupNeeds({ pageData: { event, lodging, situation, mayEdit } }: Props) {
  const t = useTranslations("lodging")
  const locale = useLocale()
  const words = lodgingWords(t, locale)
  const groupOf = groupNamer(locale)
  const people = stillListed(lodging.participants)
  const groups = [
    ...[...groupedBy(people, ({ groupId }) => groupId)].flatMap(([key, [first, ...rest]]) =>
      key && first ? { key, name: first.groupName, count: rest.length + 1 } : [],
    ),
    ...[...groupedBy(people, ({ category }) => category)].map(([category, members]) => ({
      key: category,
      name: t("need.allOf", { category: groupOf({ groupName: "", category }) }),
      count: members.length,
    })),
  ]
  const rows = groups.flatMap(({ key, name, count }) => {
    const need = lodging.wishes.groups.find(({ groupId, category }) => (groupId ?? category) === key)
    const end = mayEdit && (
      <ActionButton
        size="sm"
        label={t("need.endGroup")}
        about={name}
        action={endGroupNeedAction}
        input={{ eventId: event.id, group: key }}
      />
    )
    return need ? { key, cells: [name, count, words.nights(need), end] } : []
  })
  return (
    <Panel
      title={t("need.groups")}
      actions={
        mayEdit &&
        groups.length > 0 && (
          <FormDialog
            wide
            size="sm"
            label={t("need.enterGroups")}
            lead={t("need.groupsLead")}
            submit={t("save")}
            action={saveGroupNeedAction}
            fixed={{ eventId: event.id }}
          >
            <FieldGroup least={200} legend={t("need.whichGroups")}>
              {groups.map(({ key, name, count }) => (
                <CheckField key={key} name="groups[]" value={key} label={t("need.groupOf", { name, count })} />
              ))}
            </FieldGroup>
            <FieldGroup least={200}>
              <NightFields {...usualNights(event)} />
            </FieldGroup>
            {usualNights(event).arrivesOn < situation.tonight && situation.tonight < event.endsOn ? (
              <Callout tone="amber" title={t("need.pastNights", { day: dayText(situation.tonight, locale) })}>
                {t("need.shortenedLead")}
              </Callout>
            ) : null}
          </FormDialog>
        )
      }
    >
      <List
        label={t("need.groups")}
        columns={[t("fields.group"), t("bill.people"), t("need.nights"), { title: t("actions"), actions: true }]}
        rows={rows}
        empty={t("need.noGroups")}
      />
    </Panel>
  )
}

export function SingleRulePanel({ pageData: { event, lodging, mayEdit } }: Props) {
  const t = useTranslations("lodging")
  const locale = useLocale()
  const { upToRank, titles } = lodging.wishes.rule
  const who = [...(upToRank > 0 ? [t("rule.ranks", { rank: upToRank })] : []), ...titles]
  return (
    <Panel
      padded
      title={t("rule.title")}
      actions={
        mayEdit && (
          <FormDialog
            size="sm"
            label={t("rule.change")}
            submit={t("save")}
            action={saveSingleRuleAction}
            fixed={{ eventId: event.id }}
          >
            <TextField
              name="titles"
              data-lines
              label={t("rule.titles")}
              hint={t("rule.titlesHint")}
              maxLength={500}
              defaultValue={enumerated(titles)}
            />
            <TextField
              name="upToRank"
              type="number"
              min={0}
              max={9999}
              label={t("rule.upToRank")}
              hint={t("rule.rankHint")}
              defaultValue={upToRank || ""}
            />
          </FormDialog>
        )
      }
    >
      {who.length > 0
        ? t("rule.holds", { who: listed(who, locale), count: lodging.needs.filter(({ single }) => single).length })
        : t("rule.none")}
    </Panel>
  )
}

/** What one person needs. It goes before their receipt and their delegation. */
export function NeedForm({ pageData: { event, lodging, situation }, person }: Props & { person: Participant }) {
  const t = useTranslations("lodging")
  const groupOf = groupNamer(useLocale())
  const entered = lodging.wishes.entered.find(({ participationId }) => participationId === person.id)
  const { wanted } = situation.lodgers.get(person.id) ?? {}
  const own =
    entered?.arrivesOn && entered.leavesOn ? { arrivesOn: entered.arrivesOn, leavesOn: entered.leavesOn } : null
  const { arrivesOn, leavesOn } = own ?? wanted ?? usualNights(event)
  const single = entered?.single ?? null
  return (
    <Panel padded title={t("need.of", { name: person.name })} aside={groupOf(person)}>
      <ActionForm
        key={`${arrivesOn} ${leavesOn}`}
        action={saveBedNeedAction}
        fixed={{ eventId: event.id, participationId: person.id }}
        submit={t("save")}
        done={t("need.saved", { name: person.name })}
      >
        <FieldGroup least={160}>
          <SelectField name="how" label={t("need.how.label")} defaultValue={entered && !own ? "none" : "bed"}>
            {optionsFor(["bed", "none", "usual"] as const, (how) => t(`need.how.${how}`))}
          </SelectField>
          <NightFields arrivesOn={arrivesOn} leavesOn={leavesOn} />
          <TimeField name="arrivesAt" label={t("need.arrivesAt")} hint={t("need.arrivesAtHint")} />
          <SelectField
            name="single"
            label={t("fields.single")}
            defaultValue={single === null ? "" : single ? "yes" : "no"}
          >
            {optionsFor(["", "yes", "no"] as const, (value) => t(`need.single.${value || "rule"}`))}
          </SelectField>
          {person.sex === null ? (
            <SelectField name="sex" label={t("fields.sex")}>
              {optionsFor(["", ...SEXES], (sex) => t("sex", { sex }))}
            </SelectField>
          ) : null}
        </FieldGroup>
        <CheckField name="stepFree" label={t("need.stepFree")} defaultChecked={wanted?.stepFree ?? person.wheelchair} />
      </ActionForm>
    </Panel>
  )
}
