"use server"

import { refresh } from "next/cache"
import { proposeEmail } from "@/lib/core/accounts/queries/accounts"
import {
  addAccountInput,
  colleaguesInput,
  invitationsInput,
  oneAccountInput,
  proposeEmailInput,
  updateAccountInput,
} from "@/lib/core/accounts/schema"
import { endSessions, unlockAccount } from "@/lib/core/accounts/store/access"
import { resetPassword } from "@/lib/core/accounts/store/accounts"
import { resetSecondFactor } from "@/lib/core/accounts/store/second-factor"
import { saveAccount } from "@/lib/core/directory/store/tie-account"
import { formAction, timedAction } from "@/lib/platform/action"
import { addAccount, addColleagues, inviteByMail } from "@/lib/workflows/account-mail/store/invite"
import { disableInput } from "@/lib/workflows/links/schema"
import { replaceKnownLinks, setDisabledWithLinks } from "@/lib/workflows/links/store/end"

export const createAccountAction = formAction("account.create", addAccountInput, addAccount, refresh)
export const proposeEmailAction = formAction("account.create", proposeEmailInput, proposeEmail)
export const inviteColleaguesAction = formAction("account.create", colleaguesInput, addColleagues)
export const inviteByMailAction = formAction("account.invite", invitationsInput, inviteByMail)
export const updateAccountAction = timedAction("account.update", updateAccountInput, saveAccount, refresh)

export const resetPasswordAction = formAction(
  "account.reset_password",
  oneAccountInput,
  (actor, input) => resetPassword(actor, input.userId),
  refresh,
)

export const setDisabledAction = timedAction("account.disable", disableInput, setDisabledWithLinks, refresh)

export const unlockAccountAction = formAction(
  "account.unlock",
  oneAccountInput,
  (actor, input) => unlockAccount(actor, input.userId),
  refresh,
)

export const resetSecondFactorAction = formAction(
  "account.reset_second_factor",
  oneAccountInput,
  (actor, input) => resetSecondFactor(actor, input.userId),
  refresh,
)

export const endSessionsAction = formAction(
  "account.end_sessions",
  oneAccountInput,
  (actor, input) => endSessions(actor, input.userId),
  refresh,
)

export const replaceKnownLinksAction = timedAction("links.replace_known", oneAccountInput, replaceKnownLinks, refresh)
