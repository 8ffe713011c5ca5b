import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { InviteColleagues } from "@/components/core/accounts/invite-colleagues"
import { LeaderOrder } from "@/components/core/rank/leader-order"
import { ActionButton, ActionForm } from "@/components/ui/action-form"
import { TextField } from "@/components/ui/field"
import { Link } from "@/components/ui/link"
import { Panel } from "@/components/ui/panel"
import { usualEventType } from "@/lib/core/events/rules/assembly"
import type { BackupCopyState } from "@/lib/core/office/queries/backup-copy"
import { listed } from "@/lib/kernel/listed"
import { currentLocale } from "@/lib/platform/i18n"
import type { FirstSteps } from "@/lib/workflows/start/queries/office"
import { inviteByMailAction, inviteColleaguesAction } from "../../admin/accounts/actions"
import { BackupCopySummary, BackupFolderDialog } from "../../backup-copy"
import { confirmLeaderOrderAction } from "../../directory/rank/actions"
import { endSetUpAction, nameOfficeAction } from "../actions"
import { OfficeFiles } from "./office-files"

type StepProps = {
  mark: string
  done?: string
  title: string
  summary: ReactNode
  action?: ReactNode
  children?: ReactNode
}

/** `done`: the word that says so, for those who do not see the tick. */
function Step({ mark, done, title, summary, action, children }: StepProps) {
  return (
    <li className="grid grid-cols-[1.75rem_minmax(0,1fr)_auto] items-center gap-x-3 gap-y-2 border-line-2 border-b px-4 py-3 last:border-b-0">
      <span
        aria-hidden="true"
        className={`flex h-6 w-6 items-center justify-center rounded-full border text-sm ${done ? "border-pine bg-pine text-white" : "border-line"}`}
      >
        {done ? "✓" : mark}
      </span>
      <div>
        <h3 className="m-0 font-semibold text-base">
          {title} {done ? <span className="sr-only">{done}</span> : null}
        </h3>
        <p className="m-0 text-ink-2 text-sm">{summary}</p>
      </div>
      <div>{action}</div>
      {children ? <div className="col-span-full flex min-w-0 flex-col gap-3 sm:col-start-2">{children}</div> : null}
    </li>
  )
}

/** The four steps that lead a new office from its first sign-in to working together. */
export async function FirstStepsPanel({ steps, copy }: { steps: FirstSteps; copy: BackupCopyState | null }) {
  const [t, start, channels, office, locale] = await Promise.all([
    getTranslations("start.office"),
    getTranslations("start"),
    getTranslations("channels"),
    getTranslations("office"),
    currentLocale(),
  ])
  const { name, people, units, rooms, bodies, order, colleagues, phones } = steps
  const doneIf = (isDone: boolean): string | undefined => (isDone ? start("states.done") : undefined)
  const link = (href: string, label: string, about: string): ReactNode => (
    <Link href={href} aria-label={`${label} · ${about}`} className="inline-block py-1 text-blue">
      {label}
    </Link>
  )
  const lists = [
    t("files.people", { people, units }),
    ...bodies.map((body) => t("files.body", body)),
    t("files.rooms", { rooms }),
  ]
  return (
    <Panel
      title={t("title")}
      actions={
        steps.isOffered ? <ActionButton size="sm" label={t("putAway")} action={endSetUpAction} input={{}} /> : null
      }
    >
      <ol className="m-0 list-none p-0">
        <Step
          mark="1"
          done={doneIf(name !== "")}
          title={t("name.title")}
          summary={name || t("name.lead")}
          action={name ? link("/rooms/settings", t("change"), t("name.title")) : null}
        >
          {name ? null : (
            <ActionForm action={nameOfficeAction} fixed={{}} submit={t("name.save")}>
              <TextField
                name="name"
                hideLabel
                label={t("name.title")}
                placeholder={t("name.example", { assembly: usualEventType() })}
                required
                maxLength={60}
              />
            </ActionForm>
          )}
        </Step>
        <Step
          mark="2"
          done={doneIf(people > 0 && rooms > 0)}
          title={t("files.title")}
          summary={people + rooms > 0 ? listed(lists, locale) : t("files.lead", { assembly: usualEventType() })}
          action={people > 0 ? link("/directory", t("look"), t("files.title")) : null}
        >
          <OfficeFiles first={people === 0} />
        </Step>
        <Step
          mark="3"
          done={doneIf(order?.isConfirmed ?? false)}
          title={t("leaders.title")}
          summary={t("leaders.lead")}
        >
          {order && people > 0 ? <LeaderOrder order={order} confirm={confirmLeaderOrderAction} /> : null}
        </Step>
        <Step
          mark="4"
          done={doneIf(colleagues > 0)}
          title={t("colleagues.title")}
          summary={t("colleagues.lead", { count: colleagues })}
          action={<InviteColleagues action={inviteColleaguesAction} mail={inviteByMailAction} />}
        />
        <Step
          mark="·"
          title={t("channels.title")}
          summary={
            steps.channels.length > 0
              ? t("channels.on", {
                  names: listed(
                    steps.channels.map((kind) => channels(`kinds.${kind}`)),
                    locale,
                  ),
                })
              : t("channels.none")
          }
          action={link("/admin/channels", t("channels.open"), t("channels.title"))}
        />
        <Step
          mark="·"
          done={doneIf(phones.isAnswered)}
          title={t("phones.title")}
          summary={phones.address ? t("phones.on", { address: phones.address }) : t("phones.none")}
          action={link("/rooms/settings?topic=phones", t("phones.open"), t("phones.title"))}
        />
        {copy && (copy.isMissing || copy.madeAt) ? (
          <Step
            mark="·"
            done={doneIf(!copy.isMissing)}
            title={office("backupCopy.step")}
            summary={<BackupCopySummary copy={copy} />}
            action={<BackupFolderDialog folder={copy.folder} />}
          />
        ) : null}
      </ol>
    </Panel>
  )
}
