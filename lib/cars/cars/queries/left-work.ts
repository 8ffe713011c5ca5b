import type { LeftWork } from "@/lib/core/contracts/left-work"
import { wordsFor } from "@/lib/platform/messages"
import { carRuleOf } from "./rule"

export const leftWork: LeftWork = async ({ userId, locale }) => {
  const rule = await carRuleOf()
  const t = wordsFor(locale, "cars")
  return (["dispatcherId", "approverId"] as const)
    .filter((role) => rule[role] === userId)
    .map((role) => ({ id: role, kind: t("title"), title: t(`rule.${role}`), href: "/cars/places" }))
}
