import type { ReactNode } from "react"
import { joinLines } from "@/lib/session/itineraries/rules/online"
import type { OwnMeeting } from "./meeting-standing"

/** The meeting number, passcode and dial-in line. Like the link, they are not printed with the page. */
export function JoinCodes({ words, entry }: Pick<OwnMeeting, "words" | "entry">): ReactNode {
  if (entry.away || entry.cancelled) return null
  return joinLines({ ...entry, joinUrl: "" }, words.changes).map((line) => (
    <small key={line} className="no-print block break-words">
      {line}
    </small>
  ))
}
