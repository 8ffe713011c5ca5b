"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useState } from "react"
import type { CandidateSource } from "@/components/core/directory/use-candidates"
import { ConfirmDialog } from "@/components/ui/dialog"
import { Menu } from "@/components/ui/menu"
import { useAction } from "@/components/ui/use-action"
import { receivesLinksByMail } from "@/lib/core/accounts/policy"
import type { AccountRow } from "@/lib/core/accounts/schema"
import {
  endSessionsAction,
  inviteByMailAction,
  resetPasswordAction,
  resetSecondFactorAction,
  setDisabledAction,
  unlockAccountAction,
} from "./actions"
import { DisableDialog } from "./disable-dialog"
import { EditAccount } from "./edit-account"
import { ShownPassword } from "./shown-password"

type Props = {
  account: AccountRow
  lockedUntil: string | null
  people: CandidateSource
  isMe: boolean
  canMail: boolean
}
type Asking = "edit" | "reset" | "resetFactor" | "disable" | null

export function AccountMenu({ account, lockedUntil, people, isMe, canMail }: Props) {
  const t = useTranslations("accounts")
  const router = useRouter()

  const [asking, setAsking] = useState<Asking>(null)
  const close = () => setAsking(null)
  const userId = account.id
  const [password, setPassword] = useState<string | null>(null)
  const reset = useAction(resetPasswordAction, {
    onDone: (value) => {
      close()
      setPassword(value.password)
    },
  })
  const enable = useAction(setDisabledAction, { done: t("did.enable") })
  const unlock = useAction(unlockAccountAction, { done: t("did.unlock") })
  const end = useAction(endSessionsAction, { done: t("did.endSessions") })
  const resetFactor = useAction(resetSecondFactorAction, { done: t("did.resetSecondFactor"), onDone: close })
  const invite = useAction(inviteByMailAction, { done: t("did.invite"), onDone: () => router.refresh() })
  const { displayName: name, email } = account
  const isInvitable = canMail && account.mustChangePassword && !account.disabled && receivesLinksByMail(account.role)

  const entries = [
    { label: t("do.edit"), onSelect: () => setAsking("edit") },
    ...(isInvitable && email
      ? [
          {
            label: t(account.isInvited ? "do.inviteAgain" : "do.invite"),
            onSelect: () => invite.run({ accounts: [{ userId, email }] }),
          },
        ]
      : []),
    { label: t("do.reset"), onSelect: () => setAsking("reset") },
    ...(account.secondFactor ? [{ label: t("do.resetSecondFactor"), onSelect: () => setAsking("resetFactor") }] : []),
    ...(lockedUntil ? [{ label: t("do.unlock"), onSelect: () => unlock.run({ userId }) }] : []),
    { label: t("do.endSessions"), onSelect: () => end.run({ userId }) },
    account.disabled
      ? { label: t("do.enable"), onSelect: () => enable.run({ userId, disabled: false }) }
      : { label: t("do.disable"), danger: true, disabled: isMe, onSelect: () => setAsking("disable") },
  ]

  return (
    <>
      <Menu size="sm" label={t("page.do")} ariaLabel={t("page.doFor", { name })} entries={entries} />
      {asking === "edit" ? <EditAccount account={account} people={people} onClose={close} /> : null}
      <ConfirmDialog
        open={asking === "reset"}
        onClose={close}
        onConfirm={() => reset.run({ userId })}
        title={t("reset.title", { name })}
        confirm={t("reset.do")}
        busy={reset.busy}
      >
        <p className="m-0">{t("reset.lead")}</p>
      </ConfirmDialog>
      <ConfirmDialog
        open={asking === "resetFactor"}
        onClose={close}
        onConfirm={() => resetFactor.run({ userId })}
        title={t("resetFactor.title", { name })}
        confirm={t("resetFactor.do")}
        busy={resetFactor.busy}
      >
        <p className="m-0">{t("resetFactor.lead")}</p>
      </ConfirmDialog>
      {asking === "disable" ? <DisableDialog userId={userId} name={name} onClose={close} /> : null}
      <ShownPassword loginName={account.loginName} password={password} onClose={() => setPassword(null)} />
    </>
  )
}
