import { getTranslations } from "next-intl/server"
import { Panel } from "@/components/ui/panel"
import { failureWords } from "@/lib/core/channels/rules"
import type { NoticeBoard } from "@/lib/core/notices/queries/notices"
import { RetryButton } from "./small-buttons"
import type { RetryAction } from "./types"

/** Mails that could not be sent, each with its reason. */
export async function FailedMails({
  eventId,
  failed,
  retry,
}: {
  eventId: string
  failed: NoticeBoard["failed"]
  retry: RetryAction
}) {
  const t = await getTranslations("notices")
  const channels = await getTranslations("channels")
  return (
    <Panel
      title={t("failed")}
      aside={failed.length}
      actions={<RetryButton eventId={eventId} messageId={null} name="" retry={retry} />}
    >
      <ul className="m-0 list-none p-0">
        {failed.map((mail) => (
          <li
            key={mail.id}
            className="flex flex-wrap items-center gap-3 border-line-2 border-b px-4 py-2 last:border-b-0"
          >
            <span className="min-w-48 flex-1 break-words">
              {t("failedTo", { name: mail.name, to: mail.to, subject: mail.subject })}
              <span className="block text-[13px] text-seal">● {failureWords(mail.reason, channels)}</span>
            </span>
            <RetryButton eventId={eventId} messageId={mail.id} name={mail.name} retry={retry} />
          </li>
        ))}
      </ul>
    </Panel>
  )
}
