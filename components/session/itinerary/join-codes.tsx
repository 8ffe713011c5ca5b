import type { ReactNode } from "react"
import { dialAddress } from "@/lib/kernel/joining/codes"
import { joinLines } from "@/lib/session/itineraries/rules/online"
import type { OwnMeeting } from "./meeting-standing"

/** The meeting number, passcode and dial-in line. Like the link, they are not printed with the page. */
export function JoinCodes({ words: { t, changes }, entry }: Pick<OwnMeeting, "words" | "entry">): ReactNode {
  const { joinNumber, joinPasscode, joinDialIn } = entry
  if (entry.away || entry.cancelled) return null
  if (entry.hidesJoining) return <small className="no-print mt-1 block">{t("joinByInvitation")}</small>
  if (!(joinNumber || joinPasscode || joinDialIn)) return null
  const [dialIn] = joinLines({ joinDialIn }, changes)
  const href = dialAddress(joinDialIn ?? "")
  return (
    <small className="no-print mt-1 block whitespace-pre-line break-words">
      {joinLines({ joinNumber, joinPasscode }, changes).map((line) => `${line}\n`)}
      {href ? (
        <a href={href} className="text-blue underline">
          {dialIn}
        </a>
      ) : (
        dialIn
      )}
    </small>
  )
}
