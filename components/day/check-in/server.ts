import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import type { DoorSession } from "./session"

/** A network that takes longer counts as down (milliseconds). */
const PATIENCE = 15_000

/** The server was reached, and answered with an error. */
class ServerError extends Error {}

/** Posts to the server. Rejects unless it answers with a value or refuses the device, its code or a name. */
export async function postFromDoor<T>(what: "sync" | "pair" | "name", body: unknown): Promise<Outcome<T>> {
  const end = new AbortController()
  const timer = setTimeout(() => end.abort(), PATIENCE)
  try {
    const response = await fetch(`/api/check-in/${what}`, {
      method: "POST",
      body: JSON.stringify(body),
      signal: end.signal,
    })
    if (response.ok) return accept((await response.json()) as T)
    if (response.status === 401 || response.status === 409) return refuse((await response.json()) as Refusal)
    throw new ServerError(`status ${response.status}`)
  } finally {
    clearTimeout(timer)
  }
}

/** Pairs this browser and opens a meeting, or the choice of them. Returns why not, or "". */
export async function pairBrowser(
  session: DoorSession,
  code: string,
  meetingId = "",
): Promise<"" | "wrong" | "wait" | "unreachable" | "failed"> {
  const paired = await postFromDoor("pair", { code }).catch((error: unknown) =>
    error instanceof ServerError ? ("failed" as const) : ("unreachable" as const),
  )
  if (typeof paired === "string") return paired
  if (!paired.ok) return paired.refusal.code === "too_many_requests" ? "wait" : "wrong"
  await session.end("starting")
  await session.open(meetingId)
  const [only, other] = session.state.device?.meetings ?? []
  if (meetingId === "" && only && !other) await session.open(only.id)
  return ""
}
