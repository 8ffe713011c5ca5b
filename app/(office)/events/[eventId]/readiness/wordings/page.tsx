import { notFound } from "next/navigation"
import { useTranslations } from "next-intl"
import { getTranslations } from "next-intl/server"
import { FormDialog } from "@/components/ui/action-form"
import { SelectField, TextAreaField } from "@/components/ui/field"
import { FieldGroup, namedOptions, optionsFor } from "@/components/ui/field-group"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { useList } from "@/components/ui/use-list"
import { requireActor } from "@/lib/platform/auth"
import { mayEditWordings } from "@/lib/session/proofreading/policy"
import { wordingsOf } from "@/lib/session/proofreading/queries"
import { type Compared, comparedIn } from "@/lib/session/proofreading/rules/compared"
import { WORDING_KINDS } from "@/lib/session/proofreading/schema"
import { type ReadinessPageData, readinessFor } from "@/lib/workflows/readiness/queries/readiness"
import { saveWordingAction } from "../actions"
import { FindingCards } from "../finding-card"

export async function generateMetadata() {
  return { title: (await getTranslations("readiness"))("wordings.title") }
}

function WordingForm({
  pageData: { event, snapshot },
  wording,
}: {
  pageData: ReadinessPageData
  wording?: Awaited<ReturnType<typeof wordingsOf>>[number]
}) {
  const t = useTranslations("readiness")
  const kinds = useTranslations("details.kinds")
  const look = wording
    ? ({ size: "sm", label: t("wordings.change"), about: kinds(wording.kind) } as const)
    : ({ tone: "primary", label: t("wordings.add") } as const)
  return (
    <FormDialog
      {...look}
      wide
      submit={t("save")}
      action={saveWordingAction}
      fixed={{ eventId: event.id, wordingId: wording?.id ?? null, revision: wording?.revision }}
    >
      <FieldGroup least={300}>
        <SelectField name="kind" label={t("wordings.kind")} defaultValue={wording?.kind ?? "script"}>
          {optionsFor(WORDING_KINDS, (kind) => kinds(kind))}
        </SelectField>
        <SelectField name="meetingId" label={t("meeting")} defaultValue={wording?.meetingId ?? ""}>
          <option value="">{t("wholeEvent")}</option>
          {namedOptions(snapshot.plan.meetings.map(({ id, title }) => ({ id, name: title })))}
        </SelectField>
      </FieldGroup>
      <TextAreaField
        name="text"
        rows={14}
        label={t("wordings.text")}
        hint={wording && t("wordings.emptyRemoves")}
        defaultValue={wording?.text}
        required={!wording}
        maxLength={30_000}
      />
    </FormDialog>
  )
}

/** What was compared in one text, and what was not recognised in it. */
function ComparedFacts({ counts, missing }: Compared) {
  const t = useTranslations("readiness.wordings")
  const list = useList()
  return (
    <div className="mt-3 border-line-2 border-t pt-2 text-sm">
      <p className="m-0 text-ink-2">
        {counts.length > 0
          ? t("compared", {
              facts: list(counts.map(([fact, count]) => t("times", { fact: t(`facts.${fact}`), count }))),
            })
          : t("nothingCompared")}
      </p>
      {missing.length > 0 ? (
        <p className="m-0 text-amber">
          ▲ {t("notCompared", { facts: list(missing.map((fact) => t(`facts.${fact}`))) })}
        </p>
      ) : null}
    </div>
  )
}

export default async function WordingsPage({ params }: { params: Promise<{ eventId: string }> }) {
  const actor = await requireActor()
  const pageData = (await readinessFor(actor, (await params).eventId)) ?? notFound()
  const [t, kinds, wordings] = await Promise.all([
    getTranslations("readiness"),
    getTranslations("details.kinds"),
    wordingsOf(pageData.event.id),
  ])
  const mayEdit = mayEditWordings(actor, pageData.membership)
  const findings = pageData.findings.filter(({ noun }) => noun === "wordings")
  const { plan } = pageData.snapshot
  const texts = wordings.map((wording) => {
    const meeting = plan.meetings.find(({ id }) => id === wording.meetingId)
    // The texts of a cancelled meeting are not checked.
    const text = meeting?.cancelled ? "" : wording.text
    return { wording, meeting, compared: comparedIn({ ...wording, text, plan, event: pageData.event, meeting }) }
  })
  const unchecked = texts.filter(({ compared }) => compared.missing.length > 0).length
  const verdict =
    findings.length === 0 && (unchecked > 0 || texts.length === 0)
      ? t("wordings.unchecked", { count: unchecked })
      : t("wordings.found", { count: findings.length })
  return (
    <>
      <PageHead
        title={t("wordings.title")}
        lead={t("wordings.lead")}
        actions={mayEdit ? <WordingForm pageData={pageData} /> : null}
      />
      <div className="grid grid-cols-1 items-start gap-4 lg:grid-cols-2">
        <div className="flex flex-col gap-4">
          {wordings.length === 0 ? <EmptyState title={t("wordings.none")}>{t("wordings.noneBody")}</EmptyState> : null}
          {texts.map(({ wording, meeting, compared }) => (
            <Panel
              key={wording.id}
              padded
              title={kinds(wording.kind)}
              aside={meeting?.title ?? t("wholeEvent")}
              actions={mayEdit ? <WordingForm pageData={pageData} wording={wording} /> : null}
            >
              <p className="m-0 line-clamp-[12] whitespace-pre-wrap break-words font-serif text-[16px]">
                {wording.text.slice(0, 1000)}
              </p>
              <ComparedFacts {...compared} />
            </Panel>
          ))}
        </div>
        <Panel title={verdict} aside={t("wordings.caveat")}>
          <FindingCards actor={actor} pageData={pageData} findings={findings} />
        </Panel>
      </div>
    </>
  )
}
