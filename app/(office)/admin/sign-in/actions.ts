"use server"

import { refresh } from "next/cache"
import { officersInput } from "@/lib/core/accounts/schema/officers"
import { signInRules } from "@/lib/core/accounts/schema/sign-in-rules"
import { setOfficers } from "@/lib/core/accounts/store/officers"
import { updateSignInRules } from "@/lib/core/accounts/store/sign-in-rules"
import { formAction } from "@/lib/platform/action"

export const updateSignInRulesAction = formAction("office.sign_in_rules", signInRules, updateSignInRules, refresh)

export const setOfficersAction = formAction("account.officers", officersInput, setOfficers, refresh)
