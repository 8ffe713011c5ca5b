import { readBusy } from "../rules/read-busy"

/** `readBusy` in the form that a process beside the web server can run. */
export const readBusyFile = async (...input: Parameters<typeof readBusy>) => readBusy(...input)
