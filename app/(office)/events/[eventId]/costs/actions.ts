"use server"

import { refresh } from "next/cache"
import {
  correctCostsInput,
  costAccountInput,
  costItemInput,
  quotaInput,
  quotaKey,
  removeCostItemInput,
  signCostsInput,
  subsidyClaimsInput,
  subsidyDaysInput,
} from "@/lib/logistics/costs/schema/inputs"
import { saveCostAccount, setSubsidyClaims, setSubsidyDays, signCosts } from "@/lib/logistics/costs/store/account"
import { removeCostItem, saveCostItem } from "@/lib/logistics/costs/store/items"
import { removeQuota, saveQuota } from "@/lib/logistics/costs/store/quotas"
import { correctCosts } from "@/lib/logistics/costs/store/statement"
import { timedAction } from "@/lib/platform/action"

export const saveCostAccountAction = timedAction("costs.update", costAccountInput, saveCostAccount, refresh)
export const saveCostItemAction = timedAction("costs.item", costItemInput, saveCostItem, refresh)
export const removeCostItemAction = timedAction("costs.removeItem", removeCostItemInput, removeCostItem, refresh)
export const setSubsidyClaimsAction = timedAction("costs.claims", subsidyClaimsInput, setSubsidyClaims, refresh)
export const setSubsidyDaysAction = timedAction("costs.days", subsidyDaysInput, setSubsidyDays, refresh)
export const signCostsAction = timedAction("costs.sign", signCostsInput, signCosts, refresh)
export const correctCostsAction = timedAction("costs.correct", correctCostsInput, correctCosts, refresh)
export const saveQuotaAction = timedAction("costs.quota", quotaInput, saveQuota, refresh)
export const removeQuotaAction = timedAction("costs.removeQuota", quotaKey, removeQuota, refresh)
