import { getLocale, getTranslations } from "next-intl/server"
import { PersonPicker } from "@/components/core/directory/person-picker"
import { keptTerms } from "@/components/core/imports/kept-lines"
import { FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { LinkButton } from "@/components/ui/button"
import { CheckField, SelectField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import { FileLink } from "@/components/ui/file-link"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { maskedPhone } from "@/lib/core/people/rules/masked-phone"
import { listed } from "@/lib/kernel/listed"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { rollPage } from "@/lib/veterans/queries/pages"
import { goneWords } from "@/lib/veterans/rules/words"
import { RETIREMENTS, rollView } from "@/lib/veterans/schema/veteran"
import type { SearchParams } from "../directory/_components/frame"
import { StepButtons } from "../history/step-buttons"
import { NoRoll, SetUpRoll } from "./_components/no-roll"
import { Aside, VeteranLink } from "./_components/parts"
import { VeteranDialog } from "./_components/veteran-dialog"
import { addKnownVeteransAction, healthReadersAction } from "./actions"

export async function generateMetadata() {
  return { title: (await getTranslations("veterans"))("paper.roll") }
}

type Reader = { id: string; name: string; named: boolean }

async function HealthReaders({ readers }: { readers: readonly Reader[] }) {
  const t = await getTranslations("veterans")
  const names = readers.filter(({ named }) => named).map(({ name }) => name)
  return (
    <div className="flex flex-wrap items-center gap-2">
      {names.length > 0 ? t("health.seenBy", { names: listed(names, await getLocale()) }) : t("health.seenByNobody")}
      <FormDialog
        size="sm"
        label={t("health.name")}
        lead={t("health.nameLead")}
        submit={t("save")}
        done={t("saved")}
        action={healthReadersAction}
        fixed={{}}
      >
        <FieldGroup>
          {readers.map(({ id, name, named }) => (
            <CheckField key={id} name="userIds[]" value={id} label={name} defaultChecked={named} />
          ))}
        </FieldGroup>
      </FormDialog>
    </div>
  )
}

export default async function RollPage({ searchParams }: { searchParams: SearchParams }) {
  const actor = await requireActor()
  const view = rollView.parse(await searchParams)
  const roll = await rollPage(actor, view, clock.now())
  if (!roll) return <NoRoll actor={actor} />
  const t = await getTranslations("veterans")
  const { counts, today, body } = roll
  const rows = roll.rows.map((veteran) => ({
    key: veteran.personId,
    terms: `${veteran.searchKey} ${veteran.area} ${keptTerms(veteran.keptColumns)}`,
    cells: [
      <div key="name">
        <VeteranLink personId={veteran.personId}>{veteran.name}</VeteranLink>{" "}
        {veteran.standing === "spouse" ? <Badge tone="blue">{t("standings.spouse")}</Badge> : null}
        <Aside>{goneWords(veteran, today, t) || veteran.post}</Aside>
      </div>,
      veteran.retirement && t(`retirements.${veteran.retirement}`),
      veteran.benefits,
      veteran.address || (
        <Badge key="address" mark tone="amber">
          {t("why.noAddress")}
        </Badge>
      ),
      roll.masksPhones ? maskedPhone(veteran.phone) : veteran.phone,
      veteran.spouse,
      veteran.wishes,
    ],
  }))
  const actions = (
    <>
      <StepButtons area="veterans" />
      {counts.living > 0 ? <FileLink href="/veterans/paper?paper=roll">{t("paper.print")}</FileLink> : null}
      <FormDialog
        label={t("roll.addKnown")}
        submit={t("save")}
        done={t("saved")}
        action={addKnownVeteransAction}
        fixed={{}}
      >
        <PersonPicker name="personIds" label={t("fields.name")} />
      </FormDialog>
      <VeteranDialog places={roll.places} />
      <LinkButton tone="primary" href="/veterans/import">
        {t("import.title")}
      </LinkButton>
    </>
  )
  return (
    <>
      <PageHead title={t("paper.roll")} lead={t("roll.lead", counts)} actions={actions} />
      {roll.readers ? (
        <div className="mb-3 flex flex-wrap items-center gap-2 text-ink-2 text-sm">
          <HealthReaders readers={roll.readers} />
          <LinkButton size="sm" tone="quiet" href={`/directory/bodies/${body.id}/settings`}>
            {t("roll.keepers")}
          </LinkButton>
          {roll.hasRounds ? null : <SetUpRoll actor={actor} current={body.id} />}
        </div>
      ) : null}
      {counts.all === 0 ? (
        <Panel>
          <EmptyState title={t("roll.empty")}>{t("roll.emptyBody")}</EmptyState>
        </Panel>
      ) : (
        <Panel
          title={t(view.former ? "roll.former" : "roll.present")}
          actions={
            <LinkButton size="sm" tone="quiet" href={view.former ? "/veterans" : "/veterans?former=1"}>
              {`${t(view.former ? "roll.present" : "roll.former")} ${view.former ? counts.living : counts.all - counts.living}`}
            </LinkButton>
          }
        >
          <List
            alwaysTools
            opensAt={{ q: view.q, page: view.page }}
            filters={
              <SelectField name="retirement" label={t("fields.retirement")} defaultValue={view.retirement}>
                <option value="">{t("roll.everybody")}</option>
                {optionsFor(RETIREMENTS, (kind) => t(`retirements.${kind}`))}
              </SelectField>
            }
            hint={t("roll.search")}
            exportTo={view.former ? undefined : "/veterans/paper?paper=roll&format=xlsx"}
            label={t("paper.roll")}
            columns={(["name", "retirement", "benefits", "address", "phone", "spouse", "wishes"] as const).map(
              (field) => t(`fields.${field}`),
            )}
            rows={rows}
            empty={t("roll.nobodyFound")}
          />
        </Panel>
      )}
    </>
  )
}
