import { getTranslations } from "next-intl/server"
import { ActionButton } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import type { EventHead } from "@/lib/core/events/schema"
import { awaitingHeads } from "@/lib/core/leave/queries/marks"
import { memberSeen, replyText } from "@/lib/session/unit-receipts/rules/replies"
import type { UnitMember } from "@/lib/session/unit-receipts/schema"
import { endorseLeaveAction, settleReplyAction } from "../actions"

/** What waits for the office: answers that differ, needs to adopt, and leave that a head has yet to agree to. */
export async function ToSettle({ event, members }: { event: EventHead; members: readonly UnitMember[] }) {
  const [t, notices, requests] = await Promise.all([
    getTranslations("unitReceipts"),
    getTranslations("notices"),
    awaitingHeads(event),
  ])
  const eventId = event.id
  const rows = [
    ...members.flatMap((member) => {
      const { id, name, reply, disputed, standing } = member
      if (!reply || (reply.adopted && !disputed)) return []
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
          <>
            {disputed ? (
              <Badge mark tone="seal">
                {t("ownSays", { standing: notices(`standing.${standing}`) })}
              </Badge>
            ) : null}{" "}
            {t("unitSays", { name: reply.authorName, text: replyText(reply, t) })}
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
        `${unit} · ${notices("awaitsHead")} · ${reason}`,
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
    rows.length > 0 && (
      <Panel title={t("toDo")} aside={rows.length}>
        <List
          label={t("toDo")}
          columns={[t("fields.name"), t("standing"), { title: t("toDo"), actions: true }]}
          rows={rows}
        />
      </Panel>
    )
  )
}
