import type { Erased } from "@/lib/kernel/tables/erased"
import { recordFormat } from "../schema/record"

/** The record of a late change about the person, without its reason and their earlier name and post. */
export function lateChangeWithout(stored: unknown, who: Erased): unknown {
  const record = recordFormat.read(stored)
  if (!record.ok || !who.ids.has(record.value.subject.id)) return stored
  return { ...record.value, reason: "", details: record.value.details && { name: who.pseudonym, post: "" } }
}
