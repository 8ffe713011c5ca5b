import { hasLeftList } from "@/lib/core/people/rules/entry-kind"
import { groupedBy } from "@/lib/kernel/grouped"
import { type Interval, overlaps } from "@/lib/kernel/interval"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { MeetingPlan, ScopeItem } from "../schema"
import { isPlenary, kindRules } from "../schema/kinds"
import { findDaySignUp, isDayLabel } from "./day-tickets"
import { isOpenSession } from "./open-session"
import { parseScope, type ScopeRoster } from "./scope"
import { plainWord, wordMeanings } from "./scope-words"
import { isSignedUp, refersToSignUps, signUpFits } from "./sign-ups"

type Session = Pick<MeetingPlan, "title" | "kind" | "from" | "to" | "scopeText" | "scopes">

const PLENARY_TITLE =
  /\b(?:plenary|keynote|general (?:session|assembly|meeting)|agm)\b|^(?:welcome (?:and|&) |official |conference )?(?:opening|closing)(?: (?:session|ceremony|remarks|address))?$|^(?:第.{1,3}次)?全体(?:会议|大会)|[开闭]幕式|会员大会|主旨(?:演讲|报告)/i
const FOR_A_FEW =
  /\b(?:board|committee|speakers?|rehearsal|prep|briefing|planning|optional|invitation|only|own)\b|彩排|筹备|自理/i
const MEAL_FOR_ALL =
  /^(?:(?:annual|gala|conference|welcome|opening|closing|farewell|awards|networking|buffet|\w+day) )*(?:breakfast|brunch|lunch|luncheon|dinner|supper|banquet)(?: (?:and|&) \w+)?$|^(?:欢迎|答谢|年会|颁奖|自助)*(?:[早午晚]餐|[午晚]宴)$/i

export const everybodyText = (): string => ({ "zh-CN": "全体人员", en: "Everyone" })[officeLocale()]

/** Everybody who comes on the day of the session. */
export const everybodyAt = ({ from }: Session, { signUps }: ScopeRoster): string =>
  findDaySignUp(from, signUps)?.label ?? everybodyText()

/** For a session that is for everybody, the attendees that the day tickets give it, if it names others. */
function textByDay(session: Session, roster: ScopeRoster): string | undefined {
  const { scopeText, from } = session
  const isNarrowed = findDaySignUp(from, roster.signUps) && wordMeanings(plainWord(scopeText)).length > 1
  const text = isNarrowed || isDayLabel(scopeText) ? everybodyAt(session, roster) : scopeText
  return text === scopeText ? undefined : text
}

const isOpen = (session: Session): boolean => isOpenSession(session, { hasOpenSessions: true })

/** The session is open, or says no more than that it is for those who signed up. */
const awaitsAttendees = (session: Session, signUps: ScopeRoster["signUps"]): boolean =>
  isOpen(session) ||
  (session.scopes.every(({ role, kind }) => role !== "ATTEND" || kind === "TEXT") &&
    refersToSignUps(session.scopeText, signUps))

function isForAll(session: Session, all: readonly Session[]): boolean {
  const head = (session.title.split(/[:：(（]| [-–—] /)[0] ?? "").trim()
  if (!isPlenary(session) && !PLENARY_TITLE.test(head) && !MEAL_FOR_ALL.test(head)) return false
  if (FOR_A_FEW.test(MEAL_FOR_ALL.test(head) ? session.title : head.replace(/keynote speaker$/i, ""))) return false
  const span = ({ from, to }: Session): Interval => ({ from: from ?? 0, to: to ?? 0 })
  return !all.some((other) => other !== session && kindRules(other.kind).seated && overlaps(span(other), span(session)))
}

/** The session with these attendees. Other roles, and people who were added singly, stay. */
export function withAttendees<Given extends Session>(session: Given, scopeText: string, roster: ScopeRoster): Given {
  const kept = session.scopes.filter((item) => item.role !== "ATTEND" || (item.kind === "PERSON" && !isSignedUp(item)))
  const added = parseScope(scopeText, roster).items.filter(
    (item) =>
      item.kind !== "PERSON" ||
      isSignedUp(item) ||
      !kept.some((other) => other.role === "ATTEND" && other.participationId === item.participationId),
  )
  return { ...session, scopeText, scopes: [...added, ...kept] }
}

/** The attendees of each session that has sign-ups, as text. Null where it is unclear which belong to it. */
function signUpTexts(sessions: readonly Session[], { signUps = [] }: ScopeRoster): Map<Session, string | null> {
  const fits = groupedBy(
    signUpFits(
      signUps,
      sessions.filter(({ from }) => from !== null),
      (session) => awaitsAttendees(session, signUps) && !isForAll(session, []),
    ),
    ({ session }) => session,
  )
  return new Map(
    [...fits].map(([session, own]) => {
      const certain = own.filter(({ isCertain }) => isCertain).map(({ signUp }) => signUp)
      const isClear = certain.length === 1 || (certain.length > 1 && certain.every(({ choice }) => choice !== null))
      return [session, isClear ? certain.map(({ label }) => label).join("; ") : null]
    }),
  )
}

/**
 * Who attends the open sessions of a file: those who signed up, or everybody at a plenary or a common meal with nothing in parallel.
 * Null where a sign-up fits several sessions, which stay open.
 */
export function assumedAttendees(
  entries: readonly Session[],
  existing: readonly MeetingPlan[],
  roster: ScopeRoster,
): Map<Session, string | null> {
  const assumed = new Map<Session, string | null>()
  if (!roster.signUps) return assumed
  const titles = new Set(entries.map(({ title }) => title))
  const all = [...entries, ...existing.filter(({ title, cancelled }) => !cancelled && !titles.has(title))]
  const texts = signUpTexts(all, roster)
  for (const entry of entries.filter((session) => awaitsAttendees(session, roster.signUps))) {
    const text = texts.get(entry)
    if (text !== undefined) assumed.set(entry, text)
    else if ((isOpen(entry) || /regist|报名/i.test(entry.scopeText)) && isForAll(entry, all))
      assumed.set(entry, everybodyAt(entry, roster))
  }
  for (const entry of entries) {
    const text = textByDay(entry, roster)
    if (text) assumed.set(entry, text)
  }
  return assumed
}

const signedUpIn = (scopes: readonly ScopeItem[], formerIds: ReadonlySet<string>): string =>
  scopes
    .filter(isSignedUp)
    .map(({ participationId }) => participationId)
    .filter((id) => !formerIds.has(id ?? ""))
    .sort()
    .join()

/** Whoever was added by hand to this session, or to another for everybody on its day, keeps the sessions that were chosen. */
function withoutHandPicked(next: MeetingPlan, before: MeetingPlan, all: readonly MeetingPlan[]): MeetingPlan {
  const alike = isDayLabel(before.scopeText) ? all.filter(({ scopeText }) => scopeText === before.scopeText) : [before]
  const picked = new Set(
    alike
      .flatMap(({ scopes }) => scopes.filter((item) => item.role === "ATTEND" && !isSignedUp(item)))
      .map(({ participationId }) => participationId),
  )
  for (const { participationId } of before.scopes.filter(isSignedUp)) picked.delete(participationId)
  return { ...next, scopes: next.scopes.filter((item) => !isSignedUp(item) || !picked.has(item.participationId)) }
}

/** `updated`: the sessions whose attendees differ from the sign-ups, as they should be. `unclear`: titles that share a sign-up. */
export type SignUpChanges = { updated: MeetingPlan[]; unclear: string[] }

export function signUpChanges(meetings: readonly MeetingPlan[], roster: ScopeRoster): SignUpChanges {
  const changes: SignUpChanges = { updated: [], unclear: [] }
  if (!roster.signUps) return changes
  const current = meetings.filter(({ cancelled }) => !cancelled)
  const formerIds = new Set(roster.participants.filter(hasLeftList).map(({ id }) => id))
  const used = new Set(current.flatMap(({ scopes }) => scopes.filter(isSignedUp).map(({ ref }) => ref)))
  const texts = signUpTexts(current, { ...roster, signUps: roster.signUps.filter(({ label }) => !used.has(label)) })
  for (const meeting of current.filter(({ closed }) => !closed)) {
    const isForEverybody = meeting.scopeText === everybodyText() || isDayLabel(meeting.scopeText)
    const signedUp = isForEverybody || awaitsAttendees(meeting, roster.signUps) ? texts.get(meeting) : undefined
    if (signedUp === null) changes.unclear.push(meeting.title)
    const text = signedUp ?? textByDay(meeting, roster)
    const listed = withAttendees(meeting, text ?? meeting.scopeText, roster)
    const next = text ? listed : withoutHandPicked(listed, meeting, current)
    if (text || signedUpIn(next.scopes, formerIds) !== signedUpIn(meeting.scopes, formerIds)) changes.updated.push(next)
  }
  return changes
}
