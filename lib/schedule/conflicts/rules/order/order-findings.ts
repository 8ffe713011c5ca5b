import type { Finding } from "../../schema"
import { makeFinding } from "../make-finding"
import type { Prepared } from "../prepare"
import { earliestAfter } from "./earliest-after"
import { type RequiredOrder, sessionOrders, waitsOf } from "./required-orders"

/** The orders that are broken. When several rules concern the same two meetings, only the one violated most. */
export function brokenOrders(orders: readonly RequiredOrder[], prepared: Prepared): Finding[] {
  const worst = new Map<string, Finding>()
  for (const { a, b, rule, minutes: neededMinutes, days: neededDays } of orders) {
    const from = a.from as number
    const to = earliestAfter(b.to as number, { minutes: neededMinutes, days: neededDays }, prepared.plan.zone)
    if (from >= to) continue
    const data = { kind: "order_broken", rule, neededMinutes, neededDays } as const
    const parts = { a: a.id, b: b.id, from, to, minutes: to - from, pairs: [{ a: a.id, b: b.id, people: [] }] }
    const known = worst.get(`${a.id}|${b.id}`)
    if (!known || known.minutes < parts.minutes) worst.set(`${a.id}|${b.id}`, makeFinding(data, parts, prepared))
  }
  return [...worst.values()]
}

/** Meetings that begin before the meetings they must follow, as set by hand, by the order of a session or by law. */
export const orderFindings = (prepared: Prepared): Finding[] =>
  brokenOrders(
    [
      ...prepared.plan.meetings.flatMap((meeting) => waitsOf(meeting, prepared.meetings)),
      ...sessionOrders(prepared.plan.meetings, prepared.plan.settings),
    ],
    prepared,
  )
