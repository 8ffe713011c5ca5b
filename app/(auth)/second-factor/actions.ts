"use server"

import { z } from "zod"
import {
  disableSecondFactor,
  enableSecondFactor,
  type SecondFactorRefusal,
} from "@/lib/core/accounts/store/second-factor"
import type { UserActor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import type { NotSignedIn } from "@/lib/platform/action"
import { type SignedInUser, signedInUser } from "@/lib/platform/auth"
import { openAction } from "@/lib/platform/open-action"
import { thisVisitor } from "@/lib/platform/visitor"

const codeInput = z.object({ code: z.string().trim().min(1).max(100) })

/** Also for users who must set it up before they may do anything else; a first password comes before it. */
const forHolder =
  <T>(handler: (actor: UserActor, user: SignedInUser, code: string) => Promise<Outcome<T, SecondFactorRefusal>>) =>
  async ({ code }: { code: string }): Promise<Outcome<T, SecondFactorRefusal | NotSignedIn>> => {
    const user = await signedInUser()
    if (!user || user.mustChangePassword) return refuse({ code: "not_signed_in" })
    return handler({ kind: "user", id: user.id, name: user.name, role: user.role }, user, code)
  }

export const enableSecondFactorAction = openAction("account.second_factor_on", codeInput, forHolder(enableSecondFactor))

export const disableSecondFactorAction = openAction(
  "account.second_factor_off",
  codeInput,
  forHolder(async (actor, user, code) => disableSecondFactor(actor, user, code, await thisVisitor())),
)
