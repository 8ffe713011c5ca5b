import type { EventPart } from "@/lib/core/findings/rules/details"
import type { Tx } from "@/lib/platform/db"
import type { OutdatedPrints, PrintRows } from "../facts"
import { staleAmongWhole } from "../rules/printed/outdated"
import { staleMeetings } from "./stale-prints"
import { staleWhole } from "./stale-whole"

/** The outdated prints, by today's meals, names and answers as well as by the published plan. Callers check permissions. */
export const installation = async (tx: Tx, { event }: EventPart, rows: PrintRows): Promise<OutdatedPrints> =>
  rows.PrintRecord.length === 0
    ? { meetings: [], whole: staleAmongWhole([]) }
    : { meetings: await staleMeetings(event, tx), whole: await staleWhole(event.id, tx) }
