/** Work beside the server is ended after two minutes, so a gathering that is silent for longer has stopped (milliseconds). */
const SILENT = 150_000

export type RunState = "none" | "running" | "stopped"

export function runState(row: { readonly runId: string; readonly beatAt: Date | null } | null, now: Date): RunState {
  if (!row || row.runId === "") return "none"
  return row.beatAt && now.getTime() - row.beatAt.getTime() < SILENT ? "running" : "stopped"
}
