import { eventTraits } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import type { OfficeSettings } from "@/lib/core/office/schema"
import { SEVERITY_CHOICES, type SeverityChoice } from "@/lib/kernel/severity"
import { type ConflictSettings, FINDING_KINDS, type FindingKind } from "../schema"

type Chosen = Readonly<Record<string, SeverityChoice>>

const isKind = (kind: string): kind is FindingKind => (FINDING_KINDS as readonly string[]).includes(kind)

/** The chosen severities of rules that still exist. */
const ofKnownKinds = (chosen: Chosen): Partial<Record<FindingKind, SeverityChoice>> =>
  Object.fromEntries(
    Object.entries(chosen).filter(([kind, choice]) => isKind(kind) && SEVERITY_CHOICES.includes(choice)),
  )

/**
 * The settings of the conflict engine for an event: severities (the event's before the office's), meals, 换届 and the
 * office's own working days.
 */
export const conflictSettings = (
  event: Pick<EventHead, "kind" | "settings" | "startsOn" | "endsOn">,
  office: OfficeSettings,
): ConflictSettings => ({
  severities: { ...ofKnownKinds(office.severities), ...ofKnownKinds(event.settings.severities) },
  meals: event.settings.meals,
  termChanges: event.settings.termChanges,
  holidays: true,
  ...(eventTraits(event).hasOpenSessions && { hasOpenSessions: true }),
  ownDays: office.ownDays,
  ...(eventTraits(event).keepsOfficeHours
    ? {}
    : { unrestrictedDays: { startsOn: event.startsOn, endsOn: event.endsOn } }),
})
