import { usesChineseScript } from "@/lib/kernel/locale"
import { isCongressOffice, isInChina, officeLocale, officeProfile } from "@/lib/kernel/office-profile"
import { type EventHead, type EventSettings, type EventType, eventSettings, isSmallMeeting } from "../schema"

/**
 * What kind of gathering an event is: a congress's session, a meeting of one of its bodies, a small meeting of its office, or an
 * ordinary event. Messages select their words by it, as `assembly`.
 */
export type Assembly = "congress" | "committee" | "meeting" | "ordinary"

/** What differs between the kinds. Code asks for one of these traits instead of comparing kinds. */
export type AssemblyTraits = {
  /** It has deputies, delegations and a presidium. */
  readonly hasPresidium: boolean
  /** The law and customs of People's Congresses apply: quorums, notice periods, absence rules, mandates, titles and scripts. */
  readonly followsCongressRules: boolean
  /** Forms and lists ask for sex and ethnicity. */
  readonly recordsEthnicity: boolean
  /** The menu and the overview show the five main jobs, and leave out the gates of a large session. */
  readonly hasShortMenu: boolean
  /** Sessions are expected within working days and office hours, also during the event. */
  readonly keepsOfficeHours: boolean
  /** A secretariat prepares it: owners report results, and every plenary needs the key tasks. */
  readonly hasSecretariat: boolean
  /** A session without assigned attendees is open to all. */
  readonly hasOpenSessions: boolean
  /** Unknown rooms of a programme are created, and the start page imports clear files without confirmation. */
  readonly hasQuickImports: boolean
  /** A substitute's post must be given. */
  readonly needsSubstitutePost: boolean
  readonly needsLeaveReason: boolean
  /** Whoever names a substitute may give their e-mail address and their dietary and access needs. */
  readonly asksSubstituteDetails: boolean
  /** The first mail lists the person's sessions. */
  readonly mailsSchedule: boolean
  /** Notices give the number of the published version. */
  readonly mailsVersionNumber: boolean
  /** A substitute who is new to the directory gets the unit of the person they stand for, unless "organisation and post" is filled in. */
  readonly substituteInheritsUnit: boolean
}

const OF_CONGRESS_OFFICE: AssemblyTraits = {
  hasPresidium: false,
  followsCongressRules: true,
  recordsEthnicity: true,
  hasShortMenu: false,
  keepsOfficeHours: true,
  hasSecretariat: true,
  hasOpenSessions: false,
  hasQuickImports: false,
  needsSubstitutePost: true,
  needsLeaveReason: true,
  asksSubstituteDetails: false,
  mailsSchedule: false,
  mailsVersionNumber: true,
  substituteInheritsUnit: false,
}

export const ASSEMBLIES: Readonly<Record<Assembly, AssemblyTraits>> = {
  congress: { ...OF_CONGRESS_OFFICE, hasPresidium: true },
  committee: OF_CONGRESS_OFFICE,
  meeting: OF_CONGRESS_OFFICE,
  ordinary: {
    hasPresidium: false,
    followsCongressRules: false,
    recordsEthnicity: false,
    hasShortMenu: true,
    keepsOfficeHours: false,
    hasSecretariat: false,
    hasOpenSessions: true,
    hasQuickImports: true,
    needsSubstitutePost: false,
    needsLeaveReason: false,
    asksSubstituteDetails: true,
    mailsSchedule: true,
    mailsVersionNumber: false,
    substituteInheritsUnit: true,
  },
}

/** Where a new event of each type differs from the schema's defaults. */
const INITIAL_SETTINGS: Readonly<Record<EventType, Record<string, unknown> & { notices?: object }>> = {
  congress: {},
  ordinary: {
    secondCheck: false,
    leaveNeedsSecondPerson: false,
    declinesAtOnce: true,
    meals: [],
    notices: { ladder: [{ hours: 24, step: "remind" }] },
    limits: { noticeDays: 0 },
    absences: { ruleSets: [] },
    attendance: { leaveDays: 0 },
  },
}

type Held = Pick<EventHead, "kind" | "settings">

/** Every body but a congress counts as a committee. A small meeting is never a session of the congress. */
export function assemblyOf(event: Held): Assembly {
  if (event.settings.eventType === "ordinary") return "ordinary"
  if (event.settings.attendance.body === "committee") return "committee"
  return isSmallMeeting(event) ? "meeting" : "congress"
}

export const eventTraits = (event: Held): AssemblyTraits => ASSEMBLIES[assemblyOf(event)]

/** Whether a no counts without approval. A small meeting has no setting for it: only public offices approve leave from one. */
export const takesDeclinesAtOnce = (event: Held): boolean =>
  (isSmallMeeting(event) ? officeProfile().organisation === "other" : event.settings.declinesAtOnce) &&
  !eventTraits(event).followsCongressRules

/** Whether the event keeps days, questions and guests. */
export const hasGuestList = (event: Held): boolean => eventTraits(event).hasOpenSessions && !isSmallMeeting(event)

export const isOfCongress = (event: Held): boolean => eventTraits(event).hasPresidium

/** The type of a new event, unless its organiser chooses another. */
export const usualEventType = (): EventType => (isCongressOffice() ? "congress" : "ordinary")

/** Without an event, the traits are those of the organisation's usual events. */
export const traitsOf = (assembly: Assembly = usualEventType()): AssemblyTraits => ASSEMBLIES[assembly]

/** Outside a congress, a Chinese list begins with the most senior people, so its order is kept. */
const initialNameOrder = (eventType: EventType): Partial<EventSettings> =>
  !ASSEMBLIES[eventType].followsCongressRules && usesChineseScript(officeLocale()) ? { strokeRule: "published" } : {}

export const initialSettings = (eventType: EventType = usualEventType()): EventSettings =>
  eventSettings.parse({
    ...INITIAL_SETTINGS[eventType],
    ...initialNameOrder(eventType),
    notices: { ...INITIAL_SETTINGS[eventType].notices, entryInNotice: !isCongressOffice() || !isInChina() },
    ...(isInChina() ? {} : { arriveEarlyMinutes: 0 }),
    eventType,
  })
