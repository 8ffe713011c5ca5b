"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { useAssembly } from "@/components/core/events/assembly"
import { Button } from "@/components/ui/button"
import { ConfirmDialog } from "@/components/ui/dialog"
import { List } from "@/components/ui/list/list"
import { EmptyState, Panel } from "@/components/ui/panel"
import { useAction } from "@/components/ui/use-action"
import type { GroupWithSize } from "@/lib/core/people/queries/groups"
import { GROUP_KINDS } from "@/lib/core/people/schema"
import { deleteGroupAction, orderGroupsAction } from "../actions"
import { GroupDialog } from "./group-dialog"

type Props = { eventId: string; groups: GroupWithSize[]; mayEdit: boolean }

/** Delegations and work groups: their order, names and short names. */
export function GroupDesk({ eventId, groups, mayEdit }: Props) {
  const t = useTranslations("people")
  const assembly = useAssembly()
  const [edited, setEdited] = useState<GroupWithSize | "new" | null>(null)
  const [removed, setRemoved] = useState<GroupWithSize | null>(null)
  const order = useAction(orderGroupsAction)
  const remove = useAction(deleteGroupAction, {
    done: t("groups.removed", { name: removed?.name ?? "" }),
    onDone: () => setRemoved(null),
  })
  const move = (list: readonly GroupWithSize[], from: number, by: number) => {
    const ids = list.map(({ id }) => id)
    const [id] = ids.splice(from, 1)
    if (id) ids.splice(from + by, 0, id)
    void order.run({ eventId, ids })
  }
  return (
    <div className="flex max-w-4xl flex-col gap-4">
      {groups.length === 0 ? (
        <Panel>
          <EmptyState title={t("groups.empty", { assembly })} />
        </Panel>
      ) : null}
      {GROUP_KINDS.map((kind) => {
        const list = groups.filter((group) => group.kind === kind)
        if (list.length === 0) return null
        return (
          <Panel key={kind} title={t(`kind.${kind}`, { assembly })}>
            <List
              fixed
              label={t(`kind.${kind}`, { assembly })}
              columns={[
                { title: t("groups.name"), className: "font-medium max-sm:w-full" },
                t("groups.shortName"),
                t("groups.people"),
                ...(mayEdit ? [{ title: t("groups.position"), actions: true, className: "ml-auto" }] : []),
              ]}
              rows={list.map((group, index) => ({
                key: group.id,
                cells: [
                  group.name,
                  group.shortName,
                  group.people,
                  <span key="buttons" className="flex flex-wrap gap-1.5">
                    <Button
                      size="sm"
                      aria-label={t("groups.up", { name: group.name })}
                      disabled={index === 0 || order.busy}
                      onClick={() => move(list, index, -1)}
                    >
                      ↑
                    </Button>
                    <Button
                      size="sm"
                      aria-label={t("groups.down", { name: group.name })}
                      disabled={index === list.length - 1 || order.busy}
                      onClick={() => move(list, index, 1)}
                    >
                      ↓
                    </Button>
                    <Button size="sm" onClick={() => setEdited(group)}>
                      {t("groups.edit")}
                    </Button>
                    <Button size="sm" tone="danger" onClick={() => setRemoved(group)}>
                      {t("remove.action")}
                    </Button>
                  </span>,
                ],
              }))}
            />
          </Panel>
        )
      })}
      {mayEdit ? (
        <div>
          <Button onClick={() => setEdited("new")}>{t("groups.add")}</Button>
        </div>
      ) : null}
      {edited ? (
        <GroupDialog
          key={edited === "new" ? "new" : edited.id}
          eventId={eventId}
          group={edited === "new" ? null : edited}
          onClose={() => setEdited(null)}
        />
      ) : null}
      <ConfirmDialog
        open={removed !== null}
        danger
        busy={remove.busy}
        title={t("groups.removeTitle", { name: removed?.name ?? "" })}
        confirm={t("remove.confirm")}
        onClose={() => setRemoved(null)}
        onConfirm={() => removed && void remove.run({ eventId, id: removed.id })}
      >
        {t("groups.removeBody", { count: removed?.people ?? 0 })}
      </ConfirmDialog>
    </div>
  )
}
