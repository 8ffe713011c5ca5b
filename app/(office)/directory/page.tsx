import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { FormDialog } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { SelectField } from "@/components/ui/field"
import { FieldGroup, namedOptions } from "@/components/ui/field-group"
import { EmptyState, Panel } from "@/components/ui/panel"
import { DayField } from "@/components/ui/when-field"
import { sittingBodies } from "@/lib/core/directory/queries/bodies"
import { peoplePage } from "@/lib/core/directory/queries/people"
import { officeDay } from "@/lib/core/directory/queries/today"
import { bodyTitle } from "@/lib/core/directory/rules/words"
import { directoryView } from "@/lib/core/directory/schema/inputs"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import type { SearchParams } from "./_components/frame"
import { DirectoryHead } from "./_components/head"
import { PeopleTable } from "./_components/people-table"
import { PersonFields } from "./_components/person-fields"
import { addPersonAction } from "./actions"

export async function generateMetadata() {
  return { title: (await getTranslations("directory"))("title") }
}

export default async function DirectoryPage({ searchParams }: { searchParams: SearchParams }) {
  const actor = await requireActor()
  const view = directoryView.parse(await searchParams)
  const today = await officeDay(clock.now())
  const [list, bodies] = await Promise.all([peoplePage(actor, view, clock.now()), sittingBodies(actor, today)])
  if (!list) notFound()
  const t = await getTranslations("directory")
  const options = namedOptions(bodies.map((body) => ({ id: body.id, name: bodyTitle(body) })))
  const isFiltered = view.q !== "" || view.body !== "" || view.unit !== ""
  const add = (
    <FormDialog
      tone="primary"
      label={t("person.add")}
      submit={t("save")}
      done={t("saved")}
      action={addPersonAction}
      fixed={{}}
    >
      <PersonFields />
      <FieldGroup least={200}>
        <SelectField name="bodyId" label={t("person.into")} defaultValue={view.body}>
          <option value="">{t("person.noBody")}</option>
          {options}
        </SelectField>
        <DayField name="fromDay" label={t("member.from")} hint={t("member.fromHint")} />
      </FieldGroup>
    </FormDialog>
  )
  return (
    <>
      <DirectoryHead
        part="people"
        actions={
          <>
            <LinkButton href="/directory/import">{t("import.phoneList")}</LinkButton>
            {add}
          </>
        }
      />
      {list.total === 0 && !isFiltered ? (
        <Panel>
          <EmptyState
            title={t("empty.people")}
            action={<LinkButton href="/directory/bodies">{t("empty.toBodies")}</LinkButton>}
          >
            {t("empty.peopleBody")}
          </EmptyState>
        </Panel>
      ) : (
        <PeopleTable
          list={list}
          view={view}
          empty={t("nothingFound")}
          filters={
            bodies.length > 0 ? (
              <SelectField name="body" label={t("parts.bodies")} defaultValue={view.body}>
                <option value="">{t("all")}</option>
                {options}
              </SelectField>
            ) : null
          }
        />
      )}
    </>
  )
}
