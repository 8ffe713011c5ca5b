import { z } from "zod"
import { type ChangeInput, changeInput, WHATS } from "@/lib/workflows/late-change/schema"
import { readEnteredPerson } from "./entered-person"

type Search = Record<string, string | string[] | undefined>

const choices = changeInput.pick({ seats: true, answers: true, prefer: true })

/** What happened, as it stands in the address. Names and reasons are typed later and never stand there. */
const FIELDS = [
  "who",
  "scope",
  "requestId",
  "rank",
  "name",
  "sex",
  "category",
  "groupId",
  "post",
  "phone",
  "form",
] as const
const PLACES = ["meetingId", "day", "from", "roomId", "hallId", "seat", "minutes", "alone"] as const

/**
 * What the address asks for; `ask` is null until enough is known to work it out. A substitute's name is typed later, and
 * `unnamed` stands for it until then.
 */
export function askedFor(eventId: string, search: Search, unnamed: string, cookie = "") {
  const what = z.enum(WHATS).catch("leave").parse(search.what)
  const given = [...FIELDS, ...PLACES].flatMap((field) => {
    const value = search[field]
    return typeof value === "string" && value.length <= 500 ? [[field, value] as const] : []
  })
  const address: Record<string, string> = {
    what: search.what === "return" ? "return" : what,
    scope: "event",
    ...Object.fromEntries(given),
  }
  const chosen = choices.parse(choices.safeParse(jsonOf(search.choices)).data ?? {})
  const details = readEnteredPerson(cookie, address.form)
  const happened = { ...address, details, ...(what === "substitute" ? { name: unnamed, post: "…" } : {}) }
  const ask: ChangeInput | null = changeInput.safeParse({ eventId, happened, ...chosen }).data ?? null
  const compared = typeof search.compared === "string" ? search.compared.slice(0, 64) : null
  return { what, address, choices: chosen, ask, compared, details }
}

export const isOfTimeOrRoom = (what: ChangeInput["happened"]["what"]): boolean =>
  what === "time" || what === "hall" || what === "days"

function jsonOf(text: string | string[] | undefined): unknown {
  try {
    return typeof text === "string" && text.length < 60_000 ? JSON.parse(text) : {}
  } catch {
    return {}
  }
}
