import type { HallSaved } from "@/lib/core/venues/schema"
import { saveHall } from "@/lib/core/venues/store/hall"
import type { Actor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import type { SpreadsheetFile } from "@/lib/platform/xlsx"
import { readHallFile } from "../queries/files"

/** Gives a room the hall of a file. Refusals: those of readHallFile and saveHall, so nobody loses a seat by it. */
export async function placeHall(
  actor: Actor,
  file: SpreadsheetFile,
  sheet: number,
  roomId: string,
): Promise<Outcome<HallSaved>> {
  const read = await readHallFile(actor, file, sheet)
  return read.ok ? saveHall(actor, roomId, read.value.description) : read
}
