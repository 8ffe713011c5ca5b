import type { Waiting } from "@/lib/core/contracts/waiting"
import { listed } from "@/lib/kernel/listed"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayConfirmRank } from "../policy"
import { leaderOrderFor, leaderOrderOn } from "./leaders"

/** A confirmed order whose leaders have changed. One that was never confirmed is a step of setting the office up. */
export const waiting: Waiting = async ({ actor, now, locale, zone }) => {
  if (!mayConfirmRank(actor) || !(await db().leaderRank.findFirst({ select: { id: true } }))) return []
  if ((await leaderOrderOn(dayOf(now, zone))).state !== "changed") return []
  const order = await leaderOrderFor(actor, now)
  if (!order?.mayConfirm) return []
  const t = wordsFor(locale, "rank")
  const names = order.changed.map(({ name }) => name)
  return [
    {
      code: "leaders_changed",
      id: order.shown,
      due: null,
      kind: t("waiting.word"),
      sentence: t("waiting.sentence"),
      detail: listed(names, locale),
      href: "/directory/rank",
      button: t("waiting.open"),
      marks: "directory",
    },
  ]
}
