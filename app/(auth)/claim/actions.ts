"use server"

import { claimInput } from "@/lib/core/accounts/schema"
import { claimAdministrator } from "@/lib/core/accounts/store/claim"
import { openAction } from "@/lib/platform/open-action"

/** Protected by the one-time token instead of a session, because there is no account yet. */
export const claimAction = openAction("account.claim", claimInput, claimAdministrator)
