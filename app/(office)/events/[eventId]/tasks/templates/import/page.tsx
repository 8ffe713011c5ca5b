import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { PastImports } from "@/app/(office)/history/past-imports"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import { mayCreateEvent, mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { keptForExport } from "@/lib/core/imports/rules/kept"
import { requireActor } from "@/lib/platform/auth"
import { taskTemplates } from "@/lib/session/tasks/queries/templates"
import { TEMPLATE } from "@/lib/session/tasks/rules/template-import"
import { TemplateImport } from "./template-import"

export async function generateMetadata() {
  return { title: (await getTranslations("tasks"))("template.upload") }
}

export default async function TemplateImportPage({ params }: { params: Promise<{ eventId: string }> }) {
  const actor = await requireActor()
  const { eventId } = await params
  const access = await eventFor(actor, eventId)
  if (!access || !mayCreateEvent(actor) || !mayRunEvent(actor, access.membership)) notFound()
  const t = await getTranslations("tasks.template")
  const tasks = [...(await taskTemplates(eventId))]
    .filter(([, { own }]) => own)
    .flatMap(([name, { rows, keptColumns }]) =>
      rows.map(([id, , , title, , due], at) => ({
        key: `${name} ${at}`,
        cells: [name, id, title, due],
        keptColumns: keptColumns[at] ?? [],
      })),
    )
  const kept = keptForExport(tasks)
  return (
    <TemplateImport eventId={eventId}>
      <PastImports area="task-templates" action={TEMPLATE.action} />
      {tasks.length > 0 ? (
        <Panel title={t("own")}>
          <List
            label={t("own")}
            columns={[
              t("name"),
              t("fields.id"),
              t("fields.title"),
              t("fields.due"),
              ...kept.map(({ header }) => header),
            ]}
            rows={tasks.map((task) => ({
              key: task.key,
              cells: [...task.cells, ...kept.map(({ cell }) => cell(task))],
            }))}
          />
        </Panel>
      ) : null}
    </TemplateImport>
  )
}
