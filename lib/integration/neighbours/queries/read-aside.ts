import { runAside } from "@/lib/platform/aside"
import { readBusyFile } from "./busy-file"

/** A calendar full of recurring entries takes seconds. */
export const readBusyAside = runAside("lib/integration/neighbours/queries/busy-file", { readBusyFile })
