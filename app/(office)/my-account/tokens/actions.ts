"use server"

import { refresh } from "next/cache"
import { createTokenAsk, revokeTokenAsk } from "@/lib/integration/tokens/schema"
import { createToken, revokeToken } from "@/lib/integration/tokens/store/tokens"
import { formAction, timedAction } from "@/lib/platform/action"

export const createTokenAction = timedAction(
  "token.create",
  createTokenAsk,
  (actor, ask, now) => createToken(actor, actor.id, ask, now),
  refresh,
)
export const revokeTokenAction = formAction("token.revoke", revokeTokenAsk, revokeToken, () => refresh())
