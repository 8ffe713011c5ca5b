"use server"

import { refresh } from "next/cache"
import { z } from "zod"
import { createAccountInput, oneAccountInput, updateAccountInput } from "@/lib/core/accounts/schema"
import { endSessions, setDisabled, unlockAccount } from "@/lib/core/accounts/store/access"
import { createAccount, resetPassword, updateAccount } from "@/lib/core/accounts/store/accounts"
import { resetSecondFactor } from "@/lib/core/accounts/store/second-factor"
import { formAction } from "@/lib/platform/action"

export const createAccountAction = formAction("account.create", createAccountInput, createAccount, refresh)
export const updateAccountAction = formAction("account.update", updateAccountInput, updateAccount, refresh)

export const resetPasswordAction = formAction(
  "account.reset_password",
  oneAccountInput,
  (actor, input) => resetPassword(actor, input.userId),
  refresh,
)

export const setDisabledAction = formAction(
  "account.disable",
  oneAccountInput.extend({ disabled: z.boolean() }),
  (actor, input) => setDisabled(actor, input.userId, input.disabled),
  refresh,
)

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
