import { db, type Tx } from "@/lib/platform/db"
import type { CostRows } from "../facts"
import type { Quota } from "../schema"

/** The quotas that the office has entered, by class and the latest first. They are no secret. */
export const quotasOf = (tx: Tx = db()): Promise<Quota[]> =>
  tx.costQuota.findMany({ orderBy: [{ meetingClass: "asc" }, { validFrom: "desc" }] })

/** For the facts. */
export const installation = async (tx: Tx, _earlier: object, rows: CostRows): Promise<Quota[]> =>
  rows.CostAccount.length > 0 ? quotasOf(tx) : []
