import type { EventSettings } from "@/lib/core/events/schema"
import type { BodyHead } from "../schema/body"

/** These settings with the body's term and quorum. Absence rules are not copied: they are read from the body. */
export function withBodyRules(settings: EventSettings, { kind, term, settings: own }: BodyHead): EventSettings {
  const body = kind === "congress" ? "congress" : "committee"
  const { attendance } = settings
  return {
    ...settings,
    term: settings.term || term,
    attendance: {
      ...attendance,
      body,
      localQuorum: { ...attendance.localQuorum, [body]: own.quorum || attendance.localQuorum[body] },
      localSource: own.quorumSource || attendance.localSource,
    },
  }
}
