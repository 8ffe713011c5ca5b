import type { Translator } from "next-intl"
import { ActionButton } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { List } from "@/components/ui/list/list"
import type { WebhookDto, WebhookLog } from "@/lib/core/webhooks/queries"
import { messageOfData } from "@/lib/kernel/sentence"
import { sendWebhookAgainAction } from "./actions"
import { kindWords } from "./words"

type Delivery = WebhookLog["rows"][number]
type Props = {
  t: Translator<"webhooks">
  hook: WebhookDto
  rows: readonly Delivery[]
  moment: (at: Date) => string
}

function answerWords(t: Props["t"], { status, fault }: Delivery): string {
  if (status === null) return fault === "" ? "" : messageOfData(t, `faults.${fault}`)
  return t(status >= 300 && status < 400 ? "log.redirect" : "log.answered", { status })
}

export function LogTable({ t, hook, rows, moment }: Props) {
  const cellsOf = (row: Delivery) => {
    const state = row.sentAt ? "sent" : row.failedAt ? "failed" : row.attempts > 0 ? "retrying" : "waiting"
    const tone = ({ sent: "pine", failed: "seal", retrying: "amber", waiting: "neutral" } as const)[state]
    return [
      moment(row.createdAt),
      <div key="kind">
        {kindWords(t, row.kind)}
        <div className="break-all font-mono text-[13px] text-ink-2">{`${row.kind} ${JSON.stringify(row.data)}`}</div>
      </div>,
      <div key="state">
        <Badge mark tone={tone}>
          {t(`log.states.${state}`)}
        </Badge>
        {row.attempts > 0 ? (
          <div className="text-[13px] text-ink-2">
            {t("log.attempt", { count: row.attempts, answer: answerWords(t, row) })}
            {state === "retrying" && !hook.disabledAt ? (
              <div>{t("log.next", { time: moment(row.nextTryAt) })}</div>
            ) : null}
          </div>
        ) : null}
      </div>,
      state === "waiting" || hook.disabledAt ? null : (
        <ActionButton
          key="again"
          size="sm"
          label={t("again")}
          about={`${kindWords(t, row.kind)} ${moment(row.createdAt)}`}
          action={sendWebhookAgainAction}
          input={{ webhookId: hook.id, deliveryId: row.id }}
          done={t("queued")}
        />
      ),
    ]
  }
  return (
    <List
      fixed
      label={`${t("log.title")} · ${hook.name || hook.url}`}
      columns={[t("log.when"), t("log.what"), t("log.state"), { title: t("log.actions"), actions: true }]}
      rows={rows.map((row) => ({ key: row.id, cells: cellsOf(row) }))}
      empty={t("log.none")}
    />
  )
}
