"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Badge } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { SelectField } from "@/components/ui/field"
import { List } from "@/components/ui/list/list"
import { useAction } from "@/components/ui/use-action"
import type { MemberLine } from "@/lib/core/events/schema"
import type { Role } from "@/lib/kernel/actor"
import { isOfficer } from "@/lib/kernel/actor"
import { putMemberAction } from "./actions"
import { MemberAreas, RemoveMember } from "./member-controls"

type Other = { userId: string; name: string; role: Role }
type Props = { eventId: string; members: readonly MemberLine[]; others: readonly Other[]; me: string }

/** The members of the event, and the areas of clerks. */
export function Members({ eventId, members, others, me }: Props) {
  const t = useTranslations("events")
  const roles = useTranslations("shell")
  const [chosen, setChosen] = useState("")
  const { run, busy } = useAction(putMemberAction, { done: t("members.added"), onDone: () => setChosen("") })
  return (
    <>
      <List
        label={t("settings.members")}
        columns={[
          { title: t("members.name"), className: "whitespace-nowrap" },
          { title: t("members.role"), className: "whitespace-nowrap" },
          { title: t("members.areas"), actions: true },
          { title: t("list.do"), actions: true, className: "ml-auto text-right" },
        ]}
        rows={members.map((member) => ({
          key: member.userId,
          cells: [
            <span key="name">
              {member.name} {member.disabled ? <Badge>{t("members.disabled")}</Badge> : null}
            </span>,
            roles(`roles.${member.role}`),
            member.role === "CLERK" ? (
              <MemberAreas key="areas" eventId={eventId} member={member} />
            ) : (
              <span key="areas" className="text-ink-2">
                {isOfficer(member.role) ? "—" : t(`members.all.${member.role}`)}
              </span>
            ),
            member.userId === me ? null : <RemoveMember key="remove" eventId={eventId} member={member} />,
          ],
        }))}
      />
      <div className="flex flex-wrap items-end gap-2 p-4">
        <SelectField
          className="w-64"
          label={t("members.add")}
          value={chosen}
          onChange={(changed) => setChosen(changed.target.value)}
          hint={others.length === 0 ? t("members.nobody") : undefined}
          disabled={others.length === 0}
        >
          <option value="">{t("members.choose")}</option>
          {others.map((other) => (
            <option key={other.userId} value={other.userId}>
              {other.name} · {roles(`roles.${other.role}`)}
            </option>
          ))}
        </SelectField>
        <Button busy={busy} disabled={chosen === ""} onClick={() => run({ eventId, userId: chosen, areas: [] })}>
          {t("members.addDo")}
        </Button>
      </div>
    </>
  )
}
