import { getTranslations } from "next-intl/server"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import { TickGroups } from "@/components/ui/tick-groups"
import type { MaterialPageData } from "@/lib/day/materials/queries/materials"
import { placedPeople } from "@/lib/day/materials/queries/places"
import type { PlacedReader } from "@/lib/day/materials/rules/bags"
import { copyNumberText } from "@/lib/day/materials/rules/copies"
import { hasReached, type Standing } from "@/lib/day/materials/rules/standing"
import type { Material } from "@/lib/day/materials/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import { currentLocale } from "@/lib/platform/i18n"
import { seatWords } from "@/lib/session/itineraries/rules/change-words"
import { releaseMaterialAction, supplyMaterialAction } from "../actions"
import type { PersonChoice } from "../choices"
import { SheetLinks, versionInput } from "../parts"

type Props = { material: Material; pageData: MaterialPageData; standing: Standing; people: readonly PersonChoice[] }

/** Who has a copy, and by delegation those who lack one, hold an earlier version, or are absent. */
export async function HoldersPanel({ material, pageData, standing, people }: Props) {
  const [t, changes, locale] = await Promise.all([
    getTranslations("materials"),
    getTranslations("changes"),
    currentLocale(),
  ])
  const { holdings, lacking, outdated, leftOver } = standing
  const input = versionInput(material)
  const maySupply = pageData.mayEdit && hasReached(material, "printed")
  const placed = await placedPeople(material, pageData.participants)
  const numbers = new Map(material.copies.map(({ holderId, number }) => [holderId, copyNumberText(number)]))
  const nameOf = ({ id, name, seat }: PlacedReader): string =>
    [numbers.get(id), name, seat && seatWords(seat, changes)].filter(Boolean).join(" ")
  const cases = { outdated: outdated.filter((id) => !leftOver.includes(id)), lacking, leftOver }
  const rows = (["outdated", "lacking", "leftOver"] as const).flatMap((what) => {
    const ids = new Set(cases[what])
    const groups = groupedBy(
      placed.filter(({ id }) => ids.has(id)),
      ({ group }) => group || t("noGroup"),
    )
    return [...groups].map(([group, members]) => ({
      key: `${what} ${group}`,
      cells: [
        t(`holders.cases.${what}`, { count: members.length }),
        group,
        listed(members.map(nameOf), locale),
        (what === "leftOver" ? pageData.mayEdit : maySupply) ? (
          <ActionButton
            key="settle"
            size="sm"
            label={t(`holders.settle.${what}`)}
            about={group}
            action={what === "leftOver" ? releaseMaterialAction : supplyMaterialAction}
            input={{ ...input, ids: members.map(({ id }) => id) }}
          />
        ) : null,
      ],
    }))
  })
  const spoilt = material.versions.findLast(({ number, printed }) => number < material.version && printed > 0)
  return (
    <Panel
      title={t("holders.title")}
      aside={t("holders.count", {
        count: [...holdings.values()].filter((version) => version === material.version).length,
        numbered: String(material.form === "numbered"),
      })}
      actions={
        <>
          <SheetLinks
            eventId={material.eventId}
            kinds={outdated.length > 0 ? ["replace"] : []}
            about={{ material: material.id }}
          />
          {maySupply ? (
            <FormDialog
              wide
              size="sm"
              label={t("holders.supply")}
              lead={t("holders.supplyLead")}
              submit={t("save")}
              action={supplyMaterialAction}
              fixed={input}
            >
              <TickGroups
                name="ids"
                legend={t("column.group")}
                things={people.filter(({ id }) => holdings.get(id) !== material.version)}
              />
            </FormDialog>
          ) : null}
          {pageData.mayEdit && holdings.size > 0 ? (
            <FormDialog
              wide
              size="sm"
              label={t("holders.release")}
              lead={t("holders.releaseLead")}
              submit={t("save")}
              action={releaseMaterialAction}
              fixed={input}
            >
              <TickGroups name="ids" legend={t("column.group")} things={people.filter(({ id }) => holdings.has(id))} />
            </FormDialog>
          ) : null}
        </>
      }
    >
      {spoilt && material.state !== "handedOut" ? (
        <p className="m-0 border-line-2 border-b px-4 py-2 text-amber">
          ▲ {t("holders.spoilt", { number: spoilt.number, printed: spoilt.printed, count: outdated.length })}
        </p>
      ) : null}
      <List
        label={t("holders.title")}
        columns={[
          t("holders.what"),
          t("column.group"),
          t("column.person"),
          { title: t("holders.action"), actions: true },
        ]}
        rows={rows}
        empty={t(material.state === "handedOut" ? "holders.complete" : "holders.notYet")}
      />
    </Panel>
  )
}
