import { useTranslations } from "next-intl"
import { Suspense } from "react"
import { WorkList } from "@/components/session/tasks/task-parts"
import { FormDialog } from "@/components/ui/action-form"
import { CheckField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import { Panel } from "@/components/ui/panel"
import { mayEditArea } from "@/lib/core/events/policy"
import type { EventHead } from "@/lib/core/events/schema"
import { clock } from "@/lib/platform/clock"
import { unconfirmedOn } from "@/lib/seating/checks"
import { taskPageData } from "@/lib/session/tasks/queries/tasks"
import type { ReadinessPageData } from "@/lib/workflows/readiness/queries/readiness"
import { rowTitle } from "@/lib/workflows/readiness/rules/board-words"
import { acceptTaskAction, finishTaskAction, reopenTaskAction } from "../tasks/actions"
import { confirmRostrumAction } from "./actions"
import { type BoardProps, FindingCards, ToCall } from "./finding-card"

type Row = ReadinessPageData["rows"][number]
const WORK = { accept: acceptTaskAction, finish: finishTaskAction, reopen: reopenTaskAction }
const TASKS_SHOWN = 30

async function CellTasks({ event, ids }: { event: EventHead; ids: readonly string[] }) {
  const tasks = (await taskPageData(event.id)).tasks
    .filter(({ id }) => ids.includes(id))
    .sort((a, b) => Number(a.status === "DONE") - Number(b.status === "DONE"))
  return <WorkList tasks={tasks.slice(0, TASKS_SHOWN)} zone={event.zone} now={clock.now()} actions={WORK} />
}

/** One cell: who answers for it, what is wrong, and its tasks and items to tick. */
export function CellPanel({ row, cell, ...props }: BoardProps & { row: Row; cell: Row["cells"][number] }) {
  const t = useTranslations("readiness")
  const areas = useTranslations("tasks.areas")
  const { event, snapshot, membership } = props.pageData
  const stage = cell.area === "seats" ? snapshot.stages.find(({ meetingId }) => meetingId === row.id) : undefined
  const unconfirmed =
    stage && mayEditArea(props.actor, membership, "seating") ? unconfirmedOn(stage, snapshot.now, event.zone) : []
  return (
    <Panel title={`${areas(cell.area)} × ${rowTitle(row, t)}`} aside={t(`lights.${cell.light}`)}>
      <div className="border-line-2 border-b bg-paper px-4 py-2">
        <p className="m-0 text-[17px]">
          <span className="text-[14px] text-ink-2">{t("owner")}</span> <ToCall {...props} id={cell.ownerId} />
        </p>
        {cell.backupId ? (
          <p className="m-0 text-[14px]">
            <span className="text-ink-2">{t("backup")}</span> <ToCall {...props} id={cell.backupId} />
          </p>
        ) : null}
        {unconfirmed.length > 0 ? (
          <FormDialog
            size="sm"
            label={t("rostrum")}
            lead={t("rostrumLead")}
            submit={t("save")}
            action={confirmRostrumAction}
            fixed={{ eventId: event.id, meetingId: row.id }}
          >
            <FieldGroup least={110}>
              {unconfirmed.map(({ id, name }) => (
                <CheckField key={id} name="participationIds[]" value={id} label={name} />
              ))}
            </FieldGroup>
          </FormDialog>
        ) : null}
      </div>
      <FindingCards {...props} findings={cell.findings} cell={{ row: row.id, area: cell.area }} />
      {cell.taskIds.length > 0 ? (
        <Suspense>
          <CellTasks event={event} ids={cell.taskIds} />
        </Suspense>
      ) : (
        <p className="m-0 px-4 py-3 text-[14px] text-ink-2">{t("noTasks")}</p>
      )}
    </Panel>
  )
}
