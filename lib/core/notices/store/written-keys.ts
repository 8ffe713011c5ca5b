import type { Tx } from "@/lib/platform/db"

/** The keys of messages in the outbox, and on the list of those that staff pass on. */
export type MessageKeys = Readonly<Record<"outbox" | "byHand", string[]>>

const collected = new WeakMap<Tx, MessageKeys>()

/** Collects the keys of all messages that this transaction writes from now on. */
export function collectMessageKeys(tx: Tx): MessageKeys {
  const keys = { outbox: [], byHand: [] }
  collected.set(tx, keys)
  return keys
}

export const noteMessageKeys = (tx: Tx, list: keyof MessageKeys, keys: readonly string[]): void =>
  void collected.get(tx)?.[list].push(...keys)
