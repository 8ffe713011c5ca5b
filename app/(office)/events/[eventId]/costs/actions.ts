"use server"

import { refresh } from "next/cache"
import {
  correctCostsAsk,
  costAccountAsk,
  costItemAsk,
  quotaAsk,
  quotaKey,
  removeCostItemAsk,
  signCostsAsk,
  subsidyClaimsAsk,
  subsidyDaysAsk,
} from "@/lib/logistics/costs/schema/asks"
import { saveCostAccount, setSubsidyClaims, setSubsidyDays, signCosts } from "@/lib/logistics/costs/store/account"
import { removeCostItem, saveCostItem } from "@/lib/logistics/costs/store/items"
import { removeQuota, saveQuota } from "@/lib/logistics/costs/store/quotas"
import { correctCosts } from "@/lib/logistics/costs/store/statement"
import { timedAction } from "@/lib/platform/action"

export const saveCostAccountAction = timedAction("costs.update", costAccountAsk, saveCostAccount, refresh)
export const saveCostItemAction = timedAction("costs.item", costItemAsk, saveCostItem, refresh)
export const removeCostItemAction = timedAction("costs.removeItem", removeCostItemAsk, removeCostItem, refresh)
export const setSubsidyClaimsAction = timedAction("costs.claims", subsidyClaimsAsk, setSubsidyClaims, refresh)
export const setSubsidyDaysAction = timedAction("costs.days", subsidyDaysAsk, setSubsidyDays, refresh)
export const signCostsAction = timedAction("costs.sign", signCostsAsk, signCosts, refresh)
export const correctCostsAction = timedAction("costs.correct", correctCostsAsk, correctCosts, refresh)
export const saveQuotaAction = timedAction("costs.quota", quotaAsk, saveQuota, refresh)
export const removeQuotaAction = timedAction("costs.removeQuota", quotaKey, removeQuota, refresh)
