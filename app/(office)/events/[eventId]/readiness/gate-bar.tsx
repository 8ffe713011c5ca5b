import { useLocale, useTranslations } from "next-intl"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { classNames } from "@/components/ui/class-names"
import { TextAreaField } from "@/components/ui/field"
import { mayRunEvent } from "@/lib/core/events/policy"
import { linesByCause } from "@/lib/core/findings/rules/groups"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import { dayAndTime, dayLabel } from "@/lib/kernel/zoned"
import type { ReadinessPageData } from "@/lib/workflows/readiness/queries/readiness"
import { findingWords } from "@/lib/workflows/readiness/queries/words"
import { rowTitle } from "@/lib/workflows/readiness/rules/board-words"
import { closeGateAction } from "./actions"
import { type BoardProps, ToCall } from "./finding-card"

const CALLED = 3
const LISTED = 30

/** A gate: when it is due, why it cannot be closed and whom to call, or who closed it. */
export function GateBar({
  gate: { row, gate, dueAt, opensAt, reds, openTasks, published, ready, signed, closed, seen },
  ...props
}: BoardProps & { gate: ReadinessPageData["gates"][number] }) {
  const t = useTranslations("readiness")
  const locale = useLocale()
  const { event, membership, snapshot } = props.pageData
  const words = findingWords(locale, event.zone)
  const early = !closed && snapshot.now < toMinutes(opensAt)
  const blocked = !closed && reds.length > 0
  const lacks = [
    published ? "" : t("lacks.unpublished"),
    reds.length > 0 ? t("lacks.reds", { count: reds.length }) : "",
    openTasks > 0 ? t("lacks.tasks", { count: openTasks }) : "",
  ].filter(Boolean)
  const verdict = early
    ? t("opensAt", { day: dayLabel(opensAt, event.zone, locale) })
    : t(ready ? "mayClose" : "needsReason")
  const owners = [...groupedBy(reds, ({ ownerId }) => ownerId)].sort(([, a], [, b]) => b.length - a.length)
  const lines = owners.flatMap(([, own]) => linesByCause(own.map(({ finding }) => finding)))
  const about = `${rowTitle(row, t)} · ${t(`gates.${gate}`)}`
  const input = { eventId: event.id, meetingId: row.id, gate, seen }
  const close = !ready ? (
    <FormDialog
      size="sm"
      label={t("sign")}
      about={about}
      lead={[...lacks, t("signRecorded")].join(" ")}
      submit={t("sign")}
      done={t("closedNow")}
      action={closeGateAction}
      fixed={input}
    >
      <ol className="m-0 list-decimal pl-6 text-[14px]">
        {lines.slice(0, LISTED).map((line) => (
          <li key={line.finding.key}>{words.line(line)}</li>
        ))}
      </ol>
      {lines.length > LISTED ? t("moreOnPaper", { count: lines.length - LISTED }) : null}
      <TextAreaField name="reason" label={t("reason")} required minLength={2} maxLength={500} />
    </FormDialog>
  ) : (
    <ActionButton
      size="sm"
      tone="primary"
      label={t("close")}
      about={about}
      done={t("closedNow")}
      action={closeGateAction}
      input={input}
    />
  )
  return (
    <div
      className={classNames(
        "flex flex-wrap items-center gap-x-3 gap-y-1 rounded-lg border px-4 py-1.5",
        closed ? "border-pine bg-pine-soft" : blocked ? "border-seal bg-seal-soft" : "border-line bg-white",
      )}
    >
      <p className="m-0 min-w-0 flex-1 basis-96">
        <strong>{about}</strong> {dayAndTime(dueAt, event.zone, locale)}
        <span
          className={classNames(
            "block",
            blocked ? "font-semibold text-seal" : closed || (ready && !early) ? "text-pine" : "text-ink-2",
          )}
        >
          {closed && signed
            ? `${t("closedBy", { name: signed.byName, time: dayAndTime(signed.at, event.zone, locale), count: signed.redKeys.length })} ${signed.reason}`
            : [signed ? t("reopened") : "", ...lacks, verdict].join(" ")}
        </span>
      </p>
      {blocked
        ? owners.slice(0, CALLED).map(([id, own]) => (
            <span key={id} className="rounded-md border border-line bg-white px-2">
              <span className="text-seal">● {own.length}</span> <ToCall {...props} id={id} />
            </span>
          ))
        : null}
      {!closed && !early && mayRunEvent(props.actor, membership) ? close : null}
    </div>
  )
}
