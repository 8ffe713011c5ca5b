import { db, type Tx } from "@/lib/platform/db"
import type { Price } from "../rules/price"

/** The whole price list, latest first. The caller checks the right. */
export const pricesOf = (tx: Tx = db()): Promise<Price[]> =>
  tx.carPrice.findMany({ orderBy: [{ validFrom: "desc" }, { hired: "asc" }, { kind: "asc" }] })
