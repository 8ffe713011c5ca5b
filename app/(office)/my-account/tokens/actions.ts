"use server"

import { refresh } from "next/cache"
import { createTokenInput, revokeTokenInput } from "@/lib/integration/tokens/schema"
import { createToken, revokeToken } from "@/lib/integration/tokens/store/tokens"
import { formAction, timedAction } from "@/lib/platform/action"

export const createTokenAction = timedAction(
  "token.create",
  createTokenInput,
  (actor, input, now) => createToken(actor, actor.id, input, now),
  refresh,
)
export const revokeTokenAction = formAction("token.revoke", revokeTokenInput, revokeToken, () => refresh())
