import type { Tx } from "@/lib/platform/db"
import type { EventFile } from "../schema/file"

/**
 * The part of an event file's upgrade that needs its rows in the database. Early releases kept no states of meetings, so they get those
 * that their registers, votes and run sheets show, as in the database's upgrade.
 */
export async function finishUpgrade(tx: Tx, eventId: string, file: Pick<EventFile, "lacksStates">): Promise<void> {
  if (file.lacksStates) await tx.$executeRaw`SELECT meeting_states_from_records(${eventId})`
}
