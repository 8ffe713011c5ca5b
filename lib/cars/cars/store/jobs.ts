import type { Job } from "@/lib/core/contracts/noun"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { db, inTransaction } from "@/lib/platform/db"
import { hasEditedContacts } from "./driver-contacts"
import { changingTrips } from "./tell"

/** Tells the passengers of drivers whose name or number was edited in the directory, on a list or by an import. */
async function tellDriverContacts(now: Date): Promise<void> {
  if (await hasEditedContacts(db()))
    await inTransaction((tx) => changingTrips(tx, THE_PROGRAM, async () => accept(null), now))
}

export const jobs: readonly Job[] = [{ name: "driver_contacts", everySeconds: 60, run: tellDriverContacts }]
