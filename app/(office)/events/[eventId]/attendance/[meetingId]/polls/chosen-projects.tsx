import { useLocale, useTranslations } from "next-intl"
import { UnitPicker } from "@/components/core/directory/unit-picker"
import { FormDialog } from "@/components/ui/action-form"
import { CheckField, SelectField } from "@/components/ui/field"
import { FieldGroup, namedOptions } from "@/components/ui/field-group"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import { Callout } from "@/components/ui/panel"
import { DayField } from "@/components/ui/when-field"
import { mayKeepRegister } from "@/lib/day/attendance/policy"
import type { ChosenProject } from "@/lib/deputies/polls/queries/projects"
import { itemPath } from "@/lib/follow-up/follow-up/schema/item"
import { clauses } from "@/lib/kernel/listed"
import { followProjectsAction } from "./actions"
import { type PollProps, targetOfPoll } from "./poll-steps"

function FollowDialog({ actor, polling, poll, projects }: PollProps & { projects: readonly ChosenProject[] }) {
  const t = useTranslations("polls.follow")
  // A session in the last months of a year chooses the projects of the next.
  const { startsOn } = polling.event
  const year = Number(startsOn.slice(0, 4)) + (startsOn.slice(5) >= "11" ? 1 : 0)
  return (
    <FormDialog
      wide
      tone="primary"
      label={t("button")}
      lead={t("lead")}
      submit={t("button")}
      done={t("done")}
      action={followProjectsAction}
      fixed={targetOfPoll(poll)}
    >
      <FieldGroup least={220}>
        <SelectField name="supervisorId" required label={t("supervisor")} defaultValue={actor.id}>
          {namedOptions(polling.supervisors)}
        </SelectField>
        <DayField name="deadline" required label={t("due")} defaultValue={`${year}-12-31`} />
      </FieldGroup>
      {projects.map(({ key, item }, at) => (
        <div key={key} className="grid items-center gap-x-3 border-line-2 border-t pt-2 sm:grid-cols-2">
          <input type="hidden" name={`projects.${at}.key`} value={key} />
          <CheckField name={`projects.${at}.take`} label={item.title} defaultChecked />
          <UnitPicker
            name={`projects.${at}.unit`}
            hideLabel
            label={t("unitOf", { title: item.title })}
            empty={t("unit")}
            given={item.unit}
          />
        </div>
      ))}
    </FormDialog>
  )
}

/** What has become of the projects that a poll chose: their follow-up items, and their ratings. */
export function ChosenProjects(props: PollProps) {
  const { actor, polling, poll } = props
  const t = useTranslations("polls")
  const locale = useLocale()
  const projects = polling.projects.filter((project) => project.poll.id === poll.id)
  const unfollowed = projects.filter(({ followUp }) => !followUp)
  const ratingsText = (key: string): string =>
    clauses(
      polling.ratings
        .filter((rating) => rating.key === key)
        .map(({ eventTitle: event, verdict }) => t("follow.ratedAt", { event, grade: t(`verdict.${verdict}`) })),
      locale,
    )
  const rows = projects.flatMap(({ key, item, followUp }) => {
    if (!followUp && !ratingsText(key)) return []
    const title = followUp ? (
      <Link key={key} href={itemPath(followUp.id)} className="inline-block min-h-6 text-blue">
        {item.title}
      </Link>
    ) : (
      item.title
    )
    const standing = followUp ? t("follow.standing", { state: followUp.state, day: followUp.due }) : ""
    return { key, cells: [title, followUp?.unit ?? item.unit, standing, ratingsText(key) || t("follow.notRated")] }
  })
  return (
    <>
      {unfollowed.length > 0 ? (
        <Callout
          tone="amber"
          title={t("follow.next", { count: unfollowed.length })}
          action={mayKeepRegister(actor, polling.membership) ? <FollowDialog {...props} projects={unfollowed} /> : null}
        />
      ) : null}
      {rows.length > 0 ? (
        <List
          label={t("follow.table", { title: poll.title, number: poll.number })}
          columns={[t("follow.item"), t("column.unit"), t("follow.progress"), t("kind.rating")]}
          rows={rows}
        />
      ) : null}
    </>
  )
}
