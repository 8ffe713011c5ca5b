import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { FormDialog } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, namedOptions } from "@/components/ui/field-group"
import { EmptyState, Panel } from "@/components/ui/panel"
import { bodiesOf } from "@/lib/core/directory/queries/bodies"
import { peoplePage } from "@/lib/core/directory/queries/people"
import { bodyTitle } from "@/lib/core/directory/rules/words"
import { directoryView } from "@/lib/core/directory/schema/inputs"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { addressWith, DirectoryHead, ListSearch, type SearchParams } from "./_components/frame"
import { PeopleTable } from "./_components/people-table"
import { PersonFields } from "./_components/person-fields"
import { addPersonAction } from "./actions"

export async function generateMetadata() {
  return { title: (await getTranslations("directory"))("title") }
}

export default async function DirectoryPage({ searchParams }: { searchParams: SearchParams }) {
  const actor = await requireActor()
  const view = directoryView.parse(await searchParams)
  const [list, bodies] = await Promise.all([peoplePage(actor, view, clock.now()), bodiesOf(actor)])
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
        <TextField name="fromDay" type="date" label={t("member.from")} hint={t("member.fromHint")} />
      </FieldGroup>
    </FormDialog>
  )
  return (
    <>
      <DirectoryHead part="people" actions={add} />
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
        <>
          <ListSearch label={t("person.search")} q={view.q}>
            {bodies.length > 0 ? (
              <SelectField
                key={view.body}
                className="w-1/3"
                name="body"
                label={t("parts.bodies")}
                defaultValue={view.body}
              >
                <option value="">{t("all")}</option>
                {options}
              </SelectField>
            ) : null}
          </ListSearch>
          <PeopleTable
            list={list}
            address={addressWith("/directory", { q: view.q, body: view.body, unit: view.unit })}
            empty={t("nothingFound")}
          />
        </>
      )}
    </>
  )
}
