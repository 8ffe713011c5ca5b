import { CopyField } from "@/components/core/feeds/copy-field"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { LinkButton } from "@/components/ui/button"
import { EmptyState } from "@/components/ui/panel"
import type { RequestLine } from "@/lib/integration/neighbours/queries/requests"
import { typedTimeOf } from "@/lib/integration/neighbours/rules/request-state"
import { toMinutes } from "@/lib/kernel/interval"
import { baseUrl } from "@/lib/platform/base-url"
import { saveTimeRequestAction, withdrawTimeRequestAction } from "./actions"
import { ChangeRequest } from "./request-form"
import type { NeighbourWords } from "./words"

const TONES = {
  waiting: "blue",
  yes: "pine",
  no: "seal",
  other: "amber",
  askAgain: "amber",
  calledOff: "neutral",
} as const

/** `editPath`: on the page of one meeting, where its time is changed. */
type Props = { words: NeighbourWords; now: Date; editPath?: string }

/** Takes the time that the neighbour has proposed: at once, or by moving the meeting. */
function NextStep({ words: { t, zone }, request, editPath }: Omit<Props, "now"> & { request: RequestLine }) {
  const { id: requestId, state, proposed, meetingId, neighbourId, leaderName, matter } = request
  if (meetingId && !editPath)
    return (
      <LinkButton size="sm" href={`/neighbours/joint/${meetingId}`}>
        {t("request.ofMeeting")}
      </LinkButton>
    )
  if (!request.mayChange || (state !== "other" && state !== "no")) return null
  if (editPath)
    return (
      <LinkButton size="sm" href={editPath}>
        {t("request.moveMeeting")}
      </LinkButton>
    )
  return proposed ? (
    <ActionButton
      size="sm"
      tone="primary"
      label={t("request.takeProposed")}
      about={leaderName}
      action={saveTimeRequestAction}
      input={{ requestId, neighbourId, leaderName, matter, ...typedTimeOf(proposed, zone) }}
    />
  ) : null
}

function RequestItem({ request, now, ...rest }: Props & { request: RequestLine }) {
  const { t, when } = rest.words
  const { state, time, leaderName, proposed, path } = request
  const isAhead = time !== null && time.to > toMinutes(now)
  const isOpen = state === "waiting" || state === "askAgain"
  const answer = [
    state === "other" && proposed ? t("request.proposed", { time: when(proposed) }) : "",
    request.answerNote,
    t("request.answeredBy", { name: request.answeredBy }),
  ]
  const link = path && <CopyField label={t("request.link")} value={baseUrl() + path} about={leaderName} />
  return (
    <li className="flex flex-col gap-1.5 border-line border-t px-4 py-3 first:border-t-0">
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1">
        <span className="min-w-0 break-words font-semibold">
          {leaderName} · {request.neighbourName}
        </span>
        <Badge mark tone={isOpen && !isAhead ? "neutral" : TONES[state]}>
          {t(`states.${isOpen && !isAhead ? "unanswered" : state}`)}
        </Badge>
        <span className="ml-auto flex flex-wrap gap-2">
          {isAhead ? <NextStep {...rest} request={request} /> : null}
          {request.mayChange && isAhead ? <ChangeRequest words={rest.words} request={request} /> : null}
          {request.mayChange ? (
            <FormDialog
              size="sm"
              label={t("request.withdraw")}
              about={leaderName}
              lead={t("request.withdrawLead")}
              submit={t("request.withdraw")}
              action={withdrawTimeRequestAction}
              fixed={{ requestId: request.id }}
            />
          ) : null}
        </span>
      </div>
      <p className="m-0 break-words">{[time && when(time), request.matter].filter(Boolean).join(" · ")}</p>
      {isOpen || state === "calledOff" ? null : (
        <p className="m-0 break-words text-[14px] text-ink-2">{answer.filter(Boolean).join(" · ")}</p>
      )}
      {request.busyThere ? <p className="m-0 text-[14px] text-amber">▲ {t("request.busyThere")}</p> : null}
      {isAhead && isOpen && link ? <div className="flex">{link}</div> : null}
      {isAhead && !isOpen && link ? (
        <details>
          <summary className="cursor-pointer py-1 text-[14px] text-blue">{t("request.showLink")}</summary>
          {link}
        </details>
      ) : null}
    </li>
  )
}

export function RequestList({ requests, ...rest }: Props & { requests: readonly RequestLine[] }) {
  const { t } = rest.words
  if (requests.length === 0) return <EmptyState title={t("request.none")}>{t("request.newLead")}</EmptyState>
  return (
    <ul className="m-0 list-none p-0">
      {requests.map((request) => (
        <RequestItem key={request.id} {...rest} request={request} />
      ))}
    </ul>
  )
}
