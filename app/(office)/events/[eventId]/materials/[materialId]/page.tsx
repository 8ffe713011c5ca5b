import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { FormDialog } from "@/components/ui/action-form"
import { FactList } from "@/components/ui/fact-list"
import { SelectField, TextField } from "@/components/ui/field"
import { optionsFor } from "@/components/ui/field-group"
import { Link } from "@/components/ui/link"
import { PageHead } from "@/components/ui/page-head"
import { Callout, Panel } from "@/components/ui/panel"
import { mayKeepCopies, mayTakeOriginal } from "@/lib/day/materials/policy"
import type { OneMaterial } from "@/lib/day/materials/queries/copy-desk"
import { materialPageData } from "@/lib/day/materials/queries/materials"
import { meetingOf } from "@/lib/day/materials/rules/audience"
import { currentVersion, hasReached, materialStateOf } from "@/lib/day/materials/rules/standing"
import { deadlineOf } from "@/lib/day/materials/rules/times"
import { labelOf } from "@/lib/day/materials/rules/words"
import { MATERIAL_LIMITS } from "@/lib/day/materials/schema"
import { fromMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { dayAndTime } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { currentLocale } from "@/lib/platform/i18n"
import { materialStateAction } from "../actions"
import { choicesOf } from "../choices"
import { MaterialForm, RemoveMaterial } from "../material-form"
import { NextStep, StateBadge, statesOf, versionInput } from "../parts"
import { CopiesPanel } from "./copies-panel"
import { HoldersPanel } from "./holders-panel"
import { ReadingPanel, VersionsPanel } from "./version-panels"

export async function generateMetadata() {
  return { title: (await getTranslations("materials"))("title") }
}

/** One paper: its versions, who reads it, and who holds which copy. */
export default async function MaterialPage({ params }: { params: Promise<OneMaterial> }) {
  const [{ eventId, materialId }, actor] = await Promise.all([params, requireActor()])
  const pageData = (await materialPageData(actor, eventId)) ?? notFound()
  const material = pageData.materials.find(({ id }) => id === materialId) ?? notFound()
  const [t, locale] = await Promise.all([getTranslations("materials"), currentLocale()])
  const { event, membership, mayEdit } = pageData
  const { versions: _versions, copies: _copies, ...fields } = material
  const choices = choicesOf(pageData, t("noGroup"))
  const standing = materialStateOf(material, pageData)
  const deadline = deadlineOf(material, pageData)
  const { printed } = currentVersion(material)
  const isSecret = material.secrecy === "secret"
  const isPrinted = material.form !== "screen"
  const namesOf = (ids: readonly string[]): string[] =>
    choices.people.filter(({ id }) => ids.includes(id)).map(({ name }) => name)
  const facts: [string, string][] = [
    [t("fields.number"), String(material.number)],
    [t("column.meeting"), meetingOf(material, pageData)?.title ?? t("wholeEvent")],
    [t("fields.agendaItem"), material.agendaItem],
    [t("column.author"), material.author],
    [t("fields.secrecy"), t(`secrecies.${material.secrecy}`)],
    [t("fields.form"), t(`forms.${material.form}`)],
    [
      t("fields.audience"),
      listed([...material.audience.map((kind) => t(`audiences.${kind}`)), ...namesOf(material.readerIds)], locale),
    ],
    [
      t("column.needed"),
      isPrinted
        ? t("countShort", { people: standing.due.length, reserve: standing.reserve, needed: standing.needed })
        : "",
    ],
    [t("fields.printed"), printed > 0 ? String(printed) : ""],
    [t("column.deadline"), deadline === null ? "" : dayAndTime(fromMinutes(deadline), event.zone, locale)],
    [t("collectors"), listed(namesOf(material.collectorIds), locale)],
  ]
  return (
    <>
      <PageHead
        title={labelOf(material)}
        lead={
          <span className="inline-flex flex-wrap items-center gap-2">
            <Link href={`/events/${eventId}/materials`} className="text-blue underline">
              ← {t("allPapers")}
            </Link>
            <StateBadge material={material} />
          </span>
        }
        actions={
          mayEdit ? (
            <>
              <RemoveMaterial eventId={eventId} materialId={materialId} />
              <MaterialForm choices={choices} material={fields} secret={isSecret} />
              <FormDialog
                label={t("setState")}
                lead={isPrinted ? t("setStateLead") : undefined}
                submit={t("save")}
                action={materialStateAction}
                fixed={versionInput(material)}
              >
                <SelectField name="state" label={t("column.state")} defaultValue={material.state}>
                  {optionsFor(statesOf(material), (state) => t(`states.${state}`))}
                </SelectField>
                {isPrinted ? (
                  <TextField
                    name="printed"
                    type="number"
                    label={t("fields.printed")}
                    defaultValue={printed || standing.needed || ""}
                    min={1}
                    max={MATERIAL_LIMITS.copies}
                  />
                ) : null}
              </FormDialog>
              <NextStep material={material} />
            </>
          ) : null
        }
      />
      <div className="flex flex-col gap-4">
        {isSecret ? <Callout tone="amber">{t("secretLead")}</Callout> : null}
        <div className="grid grid-cols-1 items-start gap-4 lg:grid-cols-2">
          <Panel padded title={t("facts")}>
            <FactList rows={facts.filter(([, value]) => value !== "")} />
          </Panel>
          {isSecret ? null : (
            <div className="flex flex-col gap-4">
              <VersionsPanel material={material} mayEdit={mayEdit} mayTake={mayTakeOriginal(actor, membership)} />
              <ReadingPanel material={material} pageData={pageData} readers={standing.listed.length} />
            </div>
          )}
        </div>
        {material.form === "numbered" ? (
          <CopiesPanel material={material} pageData={pageData} mayKeep={mayKeepCopies(actor, membership)} />
        ) : null}
        {isPrinted && (hasReached(material, "printed") || standing.holdings.size > 0) ? (
          <HoldersPanel material={material} pageData={pageData} standing={standing} people={choices.people} />
        ) : null}
      </div>
    </>
  )
}
