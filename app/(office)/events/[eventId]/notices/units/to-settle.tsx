import { getTranslations } from "next-intl/server"
import { ActionButton } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import type { EventHead } from "@/lib/core/events/schema"
import { awaitingHeads } from "@/lib/core/leave/queries/marks"
import { waitingRepliesOf } from "@/lib/session/unit-receipts/queries/units"
import { memberSeen, replyText } from "@/lib/session/unit-receipts/rules/replies"
import type { WaitingReply } from "@/lib/session/unit-receipts/rules/waiting"
import type { UnitMember } from "@/lib/session/unit-receipts/schema"
import { adoptRepliesAction, endorseLeaveAction, settleReplyAction } from "../actions"

/** What waits for the office: answers that differ, needs to adopt, and leave that a head has yet to agree to. */
export async function ToSettle({ event, members }: { event: EventHead; members: readonly UnitMember[] }) {
  const [t, notices, requests, { clear, doubtful, seen }] = await Promise.all([
    getTranslations("unitReceipts"),
    getTranslations("notices"),
    awaitingHeads(event),
    waitingRepliesOf(event, members),
  ])
  const eventId = event.id
  const whereOf = ({ units, post }: WaitingReply): string => [...units, post].filter(Boolean).join(" · ")
  const saysOf = ({ reply }: WaitingReply): string =>
    t("unitSays", { name: reply.authorName, text: replyText(reply, t) })
  const columns = [t("fields.name"), t("unitAndPost"), t("standing")]
  const rows = [
    ...doubtful.map((member) => {
      const { id, name, doubts, disputed, standing } = member
      const buttons = (disputed ? (["own", "unit"] as const) : (["adopt"] as const)).map((how) => (
        <ActionButton
          key={how}
          size="sm"
          label={t(`settle.${how}`)}
          about={name}
          action={settleReplyAction}
          input={{ eventId, participationId: id, how, seen: memberSeen(member) }}
        />
      ))
      return {
        key: id,
        cells: [
          name,
          whereOf(member),
          <>
            {disputed ? (
              <Badge mark tone="seal">
                {t("ownSays", { standing: notices(`standing.${standing}`) })}
              </Badge>
            ) : null}{" "}
            {doubts.map((doubt) => (
              <Badge key={doubt} tone="amber">
                {t(`doubts.${doubt}`)}
              </Badge>
            ))}{" "}
            {saysOf(member)}
          </>,
          <span key="do" className="flex flex-wrap gap-2">
            {buttons}
          </span>,
        ],
      }
    }),
    ...requests.map(({ id, name, unit, reason }) => ({
      key: id,
      cells: [
        name,
        unit,
        `${notices("awaitsHead")} · ${reason}`,
        <ActionButton
          key="do"
          size="sm"
          label={t("headAgreed")}
          about={name}
          action={endorseLeaveAction}
          input={{ eventId, presenceId: id, decision: "APPROVED" }}
        />,
      ],
    })),
  ]
  return (
    <>
      {rows.length > 0 ? (
        <Panel title={t("toDo")} aside={rows.length}>
          <List label={t("toDo")} columns={[...columns, { title: t("toDo"), actions: true }]} rows={rows} />
        </Panel>
      ) : null}
      {clear.length > 0 ? (
        <Panel
          title={t("toAdopt")}
          aside={clear.length}
          actions={
            <ActionButton
              size="sm"
              label={t("adoptAll", { count: clear.length })}
              action={adoptRepliesAction}
              input={{ eventId, seen }}
            />
          }
        >
          <List
            label={t("toAdopt")}
            columns={columns}
            rows={clear.map((member) => ({ key: member.id, cells: [member.name, whereOf(member), saysOf(member)] }))}
          />
        </Panel>
      ) : null}
      {clear.length + doubtful.length > 0 ? <p className="m-0 text-[14px] text-ink-2">{t("adoptLead")}</p> : null}
    </>
  )
}
