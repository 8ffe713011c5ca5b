import { useLocale, useTranslations } from "next-intl"
import { PaperGaps } from "@/components/session/documents/paper-gaps"
import { WordLink } from "@/components/session/documents/word-link"
import { FormDialog } from "@/components/ui/action-form"
import { SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { FieldGroup, namedOptions } from "@/components/ui/field-group"
import { FileLink } from "@/components/ui/file-link"
import { Link } from "@/components/ui/link"
import { Callout, Panel } from "@/components/ui/panel"
import { mayCheckVersion } from "@/lib/core/events/policy"
import { type Item, itemPath } from "@/lib/follow-up/follow-up/schema/item"
import type { MinutesPageData } from "@/lib/follow-up/minutes/queries/minutes"
import { opinionGaps, type ProposedOpinion } from "@/lib/follow-up/minutes/queries/opinions"
import { opinionText } from "@/lib/follow-up/minutes/rules/opinion"
import { LONGEST, minutesFilePath } from "@/lib/follow-up/minutes/schema/minutes"
import type { UserActor } from "@/lib/kernel/actor"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { officialDay } from "@/lib/kernel/official/dates"
import { signOpinionAction } from "../actions"

type Seen = { meetingId: string; revision: number }

type Supervisors = readonly { id: string; name: string }[]
/** `supervisors`: none when the opinion is followed up already. */
type Signing = { opinion: ProposedOpinion; seen: Seen; supervisors: Supervisors; userId: string }

function SignDialog({ opinion, seen, supervisors, userId }: Signing) {
  const t = useTranslations("minutes.opinion")
  const letters = useTranslations("letters")
  const label = t(opinion.signed ? "signAgain" : "sign")
  const field = (name: "addressee" | "issuer" | "series" | "months") => ({
    name,
    label: t(name),
    defaultValue: opinion[name],
    required: true,
  })
  return (
    <FormDialog
      wide
      size="sm"
      label={label}
      about={opinion.report}
      lead={t("signLead")}
      submit={label}
      action={signOpinionAction}
      fixed={{ ...seen, partId: opinion.partId }}
    >
      <TextAreaField
        name="text"
        label={t("text")}
        hint={t("textHint")}
        defaultValue={opinionText(opinion.body)}
        rows={10}
        maxLength={LONGEST.opinion}
        required
      />
      <FieldGroup least={200}>
        <TextField {...field("addressee")} maxLength={LONGEST.copiesTo} />
        <TextField {...field("issuer")} maxLength={LONGEST.issuer} />
        <TextField {...field("series")} maxLength={LONGEST.series} />
        <TextField {...field("months")} type="number" min={1} max={12} />
      </FieldGroup>
      {supervisors.length > 0 ? (
        <SelectField name="supervisorId" label={t("supervisor")} hint={t("supervisorHint")} defaultValue={userId}>
          <option value="">{t("unfollowed")}</option>
          {namedOptions(supervisors)}
        </SelectField>
      ) : null}
      <TextField name="serial" label={letters("serial")} type="number" min={1} max={99_999} />
    </FormDialog>
  )
}

type Props = {
  actor: UserActor
  pageData: MinutesPageData
  opinions: readonly ProposedOpinion[]
  supervisors: Supervisors
  items: readonly Item[]
}

/** The 审议意见 on each report, as a draft until it is signed. */
export function Opinions({
  actor,
  pageData: { meeting, row, stage, membership },
  opinions,
  supervisors,
  items,
}: Props) {
  const t = useTranslations("minutes.opinion")
  const locale = useLocale() as Locale
  if (!row || opinions.length === 0) return null
  const seen = { meetingId: meeting.id, revision: row.revision }
  const maySign = stage === "issued" && mayCheckVersion(actor, membership, row.authorIds)
  return (
    <div id="opinions">
      <Panel padded title={t("title")}>
        <p className="m-0 text-ink-2">{t("lead")}</p>
        {opinions.map((opinion) => {
          const { partId, report, signed, leftOut } = opinion
          const href = minutesFilePath(meeting.id, { file: "opinion", partId })
          const followed = items.filter(({ sourceId }) => sourceId === signed?.id)
          return (
            <div key={partId} className="mt-3 grid gap-3 border-line-2 border-t pt-3">
              <strong className="break-words">{report}</strong>
              <span className="text-ink-2">
                {signed ? t("signed", { number: signed.paper.number, name: signed.paper.signedBy }) : t("unsigned")}
              </span>
              {followed.map(({ id, unit, due }) => (
                <Link key={id} href={itemPath(id)} className="text-blue">
                  {t("followed", { unit, due: officialDay(due, locale) })}
                </Link>
              ))}
              {signed && followed.length === 0 ? <span className="text-amber">{t("notFollowed")}</span> : null}
              {signed?.isStale ? <Callout tone="amber" title={t("stale")} /> : null}
              {leftOut.length > 0 && !signed?.isStale ? (
                <span className="text-ink-2">{t("leftOut", { names: listed(leftOut, locale) })}</span>
              ) : null}
              <PaperGaps gaps={opinionGaps(opinion, meeting.id)} />
              <div className="flex flex-wrap gap-2">
                {maySign ? (
                  <SignDialog
                    opinion={opinion}
                    seen={seen}
                    supervisors={followed.length > 0 ? [] : supervisors}
                    userId={actor.id}
                  />
                ) : null}
                <FileLink size="sm" href={href}>
                  PDF
                </FileLink>
                <WordLink size="sm" href={href} of={report} />
              </div>
            </div>
          )
        })}
      </Panel>
    </div>
  )
}
