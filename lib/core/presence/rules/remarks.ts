import type { PresenceScope } from "./scope"

/** Confirmations that were stored without their scope have only this mark. */
const ABSENCE = "absence"

/** Marks the line that confirms an absence to its person. */
export const aboutAbsence = ({ meetingId, from, to }: PresenceScope): string =>
  `${ABSENCE} ${meetingId ?? (from ? `${from.toISOString()} ${to.toISOString()}` : "event")}`

/** Marks the line that calls a person back. */
export const ABOUT_RETURN = "return"

/** Whether a line with this mark still holds for somebody whose approved absences have these scopes. */
export function holdsBeside(about: string | undefined, absences: readonly PresenceScope[]): boolean {
  if (about === ABOUT_RETURN) return absences.length === 0
  if (about === ABSENCE) return absences.length > 0
  return !about?.startsWith(`${ABSENCE} `) || absences.some((scope) => aboutAbsence(scope) === about)
}
