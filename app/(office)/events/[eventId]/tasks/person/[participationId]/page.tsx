import { notFound } from "next/navigation"
import { getLocale, getTranslations } from "next-intl/server"
import { PrintButton } from "@/components/session/tasks/print-button"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { Provisional } from "@/components/ui/provisional"
import type { Locale } from "@/lib/kernel/locale"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { provisionalYearsIn, tasksOfPerson } from "@/lib/session/tasks/queries/tasks"
import { isOverdue } from "@/lib/session/tasks/rules/key-tasks"
import { dueText } from "@/lib/session/tasks/rules/task"

type Props = { params: Promise<{ eventId: string; participationId: string }> }

export async function generateMetadata({ params }: Props) {
  const { eventId, participationId } = await params
  const found = await tasksOfPerson(await requireActor(), eventId, participationId)
  return { title: found ? (await getTranslations("tasks"))("sheet.title", { name: found.person.name }) : undefined }
}

/** 写在本上: one person's tasks on one sheet of paper. */
export default async function PersonSheetPage({ params }: Props) {
  const { eventId, participationId } = await params
  const found = await tasksOfPerson(await requireActor(), eventId, participationId)
  if (!found) notFound()
  const [t, locale] = await Promise.all([getTranslations("tasks"), getLocale()])
  const now = clock.now()
  const { zone } = found.event
  return (
    <>
      <PageHead
        title={t("sheet.title", { name: found.person.name })}
        lead={[found.event.title, found.person.unit, found.person.post].filter(Boolean).join(" · ")}
        actions={<PrintButton label={t("mine.print")} />}
      />
      <Provisional years={await provisionalYearsIn(eventId, found.tasks)} className="mb-2 text-sm" />
      <Panel>
        {found.tasks.length === 0 ? (
          <EmptyState title={t("sheet.none")} />
        ) : (
          <List
            fixed
            label={t("list")}
            columns={[
              { title: t("sheet.due"), className: "whitespace-nowrap" },
              t("sheet.task"),
              { title: t("sheet.role"), className: "whitespace-nowrap" },
              { title: t("sheet.state"), className: "whitespace-nowrap" },
              { title: t("sheet.sign"), className: "sm:w-32" },
            ]}
            rows={found.tasks.map((task) => ({
              key: task.id,
              cells: [
                dueText(task, zone, locale as Locale) || t("noDue"),
                <div key="task">
                  <span className="font-medium">{task.title}</span>
                  <span className="block text-[13px] text-ink-2">
                    {[task.meetingTitle, task.standard].filter(Boolean).join(" · ")}
                  </span>
                </div>,
                task.ownerId === found.person.id ? t("sheet.owner") : t("sheet.helper"),
                isOverdue(task, now) ? (
                  <span key="state" className="text-seal">
                    ● {t("overdue")}
                  </span>
                ) : (
                  t(`statuses.${task.status}`)
                ),
              ],
            }))}
          />
        )}
      </Panel>
    </>
  )
}
