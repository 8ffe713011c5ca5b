import { runAside } from "@/lib/platform/aside"
import { readBusy } from "../rules/read-busy"

export const readBusyFile = async (...input: Parameters<typeof readBusy>) => readBusy(...input)

/** A calendar full of recurring entries takes seconds. */
export const readBusyAside = runAside("lib/neighbours/queries/read-aside", { readBusyFile })
