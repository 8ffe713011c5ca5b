import { z } from "zod"
import type { Entered } from "@/lib/workflows/late-change/queries/form"
import { type ChangeInput, changeInput, isOfTimeOrRoom, WHATS } from "@/lib/workflows/late-change/schema"
import type { Choices } from "./_components/types"

type Search = Record<string, string | string[] | undefined>

const choices = changeInput.pick({ answers: true, prefer: true })

/** What happened, as it stands in the address. The form puts no typed text there. */
const FIELDS = [
  "who",
  "scope",
  "requestId",
  "rank",
  "groupId",
  "meetingId",
  "day",
  "from",
  "roomId",
  "hallId",
  "seat",
  "minutes",
  "alone",
] as const

/** Further parameters that links may carry: a newcomer's details, and two that the form answers with a note. */
const LINKED = ["name", "sex", "category", "post", "phone", "form", "compared"] as const

type Asked = {
  what: ChangeInput["happened"]["what"]
  address: Record<string, string>
  choices: Choices
  entered: Entered
}

export function askedFor(eventId: string, search: Search): Asked {
  const what = z.enum(WHATS).catch("leave").parse(search.what)
  const given = [...FIELDS, ...LINKED].flatMap((field) => {
    const value = search[field]
    return typeof value === "string" && value.length <= 500 ? [[field, value] as const] : []
  })
  const address: Record<string, string> = {
    what: search.what === "return" ? "return" : what,
    scope: "event",
    ...Object.fromEntries(given),
  }
  const chosen = choices.parse(choices.safeParse(jsonOf(search.choices)).data ?? {})
  // Leave needs no more than the address holds, and a substitute differs from it only in what is typed.
  const asked = changeInput.safeParse({
    eventId,
    happened: { ...address, what: what === "substitute" ? "leave" : what },
    ...chosen,
  }).data
  const absence = asked?.happened.what === "leave" ? asked.happened : undefined
  const entered: Entered = {
    who: address.who,
    absence: absence && { ...absence, what: what === "substitute" ? what : "leave", answers: chosen.answers },
    moves: isOfTimeOrRoom(what) ? asked : undefined,
  }
  return { what, address, choices: chosen, entered }
}

function jsonOf(text: string | string[] | undefined): unknown {
  try {
    return typeof text === "string" && text.length < 60_000 ? JSON.parse(text) : {}
  } catch {
    return {}
  }
}
