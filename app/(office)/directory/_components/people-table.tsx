import { useLocale, useTranslations } from "next-intl"
import { Panel } from "@/components/ui/panel"
import { PlainTable } from "@/components/ui/plain-table"
import type { PersonLine } from "@/lib/core/directory/queries/people"
import type { Paged } from "@/lib/core/directory/schema/inputs"
import { listed } from "@/lib/kernel/listed"
import { ListFoot, PersonLink } from "./frame"

export function PeopleTable({ list, address, empty }: { list: Paged<PersonLine>; address: string; empty: string }) {
  const t = useTranslations("directory")
  const fields = useTranslations("people.fields")
  const locale = useLocale()
  return (
    <Panel>
      <PlainTable
        label={t("parts.people")}
        columns={[fields("name"), fields("unit"), fields("post"), fields("phone"), t("parts.bodies")]}
        rows={list.rows.map((person) => ({
          key: person.personId,
          cells: [
            <PersonLink key="name" person={person} />,
            person.unit,
            person.post,
            person.phone,
            listed(person.bodies, locale),
          ],
        }))}
        empty={empty}
      />
      <ListFoot list={list} address={address} />
    </Panel>
  )
}
