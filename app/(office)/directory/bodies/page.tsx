import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { BodyFields } from "@/components/core/directory/body-fields"
import { Badge } from "@/components/ui/badge"
import { List } from "@/components/ui/list/list"
import { EmptyState, Panel } from "@/components/ui/panel"
import { mayRunDirectory } from "@/lib/core/directory/policy"
import { bodyLines, keeperChoices } from "@/lib/core/directory/queries/body-pages"
import { bodyKindKey } from "@/lib/core/directory/rules/body-kinds"
import { officeShares } from "@/lib/core/office/queries/settings"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { NameLink } from "../_components/frame"
import { NewBodyDialog } from "../_components/going-dialogs"
import { DirectoryHead } from "../_components/head"

export async function generateMetadata() {
  return { title: (await getTranslations("directory"))("parts.bodies") }
}

export default async function BodiesPage() {
  const actor = await requireActor()
  const bodies = (await bodyLines(actor, clock.now())) ?? notFound()
  const t = await getTranslations("directory")
  const mayRun = mayRunDirectory(actor)
  const shares = await officeShares()
  const add = mayRun ? (
    <NewBodyDialog>
      <BodyFields shares={shares} keepers={await keeperChoices(actor, null)} />
    </NewBodyDialog>
  ) : undefined
  return (
    <>
      <DirectoryHead part="bodies" actions={add} />
      <Panel>
        {bodies.length === 0 ? (
          <EmptyState title={t("empty.bodies")}>{t(mayRun ? "empty.bodiesBody" : "empty.bodiesOfClerk")}</EmptyState>
        ) : (
          <List
            label={t("parts.bodies")}
            columns={[t("body.name"), t("body.kind"), t("body.term"), t("headcount"), t("body.meetings")]}
            rows={bodies.map(({ id, name, kind, term, archived, restricted, members, meetings }) => ({
              key: id,
              cells: [
                <span key="name">
                  <NameLink href={`/directory/bodies/${id}`}>{name}</NameLink>{" "}
                  {archived ? <Badge>{t("body.archived")}</Badge> : null}{" "}
                  {shares && restricted ? <Badge tone="amber">{t("body.restricted")}</Badge> : null}
                </span>,
                t(bodyKindKey(kind)),
                term,
                members,
                meetings,
              ],
            }))}
          />
        )}
      </Panel>
    </>
  )
}
