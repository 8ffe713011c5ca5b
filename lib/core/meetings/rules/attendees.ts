import { groupedBy } from "@/lib/kernel/grouped"
import { type Interval, overlaps } from "@/lib/kernel/interval"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { MeetingPlan, ScopeItem } from "../schema"
import { isPlenary, kindRules } from "../schema/kinds"
import { isOpenSession } from "./open-session"
import { parseScope, type ScopeRoster } from "./scope"
import { refersToSignUps, type SignUp, signUpFits, signUpItem } from "./sign-ups"

type Session = Pick<MeetingPlan, "title" | "kind" | "from" | "to" | "scopeText" | "scopes">

const PLENARY_TITLE =
  /\b(?:plenary|keynote|general (?:session|assembly|meeting)|agm)\b|^(?:welcome (?:and|&) |official |conference )?(?:opening|closing)(?: (?:session|ceremony|remarks|address))?$|^(?:第.{1,3}次)?全体(?:会议|大会)|[开闭]幕式|会员大会|主旨(?:演讲|报告)/i
const FOR_A_FEW =
  /\b(?:board|committee|speakers?|rehearsal|prep|briefing|planning|optional|invitation|only|own)\b|彩排|筹备|自理/i
const MEAL_FOR_ALL =
  /^(?:(?:annual|gala|conference|welcome|opening|closing|farewell|awards|networking|buffet|\w+day) )*(?:breakfast|brunch|lunch|luncheon|dinner|supper|banquet)(?: (?:and|&) \w+)?$|^(?:欢迎|答谢|年会|颁奖|自助)*(?:[早午晚]餐|[午晚]宴)$/i

export const everybodyText = (): string => ({ "zh-CN": "全体人员", en: "Everyone" })[officeLocale()]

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
  const kept = session.scopes.filter((item) => item.role !== "ATTEND" || item.kind === "PERSON")
  const added = parseScope(scopeText, roster).items.filter(
    (item) =>
      item.kind !== "PERSON" ||
      !kept.some((other) => other.role === "ATTEND" && other.participationId === item.participationId),
  )
  return { ...session, scopeText, scopes: [...added, ...kept] }
}

/** The attendees of each session that has sign-ups, as text. Null where it is unclear which belong to it. */
function signUpTexts(sessions: readonly Session[], { signUps = [] }: ScopeRoster): Map<Session, string | null> {
  const fits = groupedBy(
    signUpFits(
      signUps.filter(({ optionId }) => optionId),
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
      assumed.set(entry, everybodyText())
  }
  return assumed
}

/** The sessions that get the people of these new options, as they should be. */
export function sessionsOfOptions(
  meetings: readonly MeetingPlan[],
  roster: ScopeRoster,
  options: readonly SignUp[],
): MeetingPlan[] {
  const current = meetings.filter(({ cancelled }) => !cancelled)
  const texts = signUpTexts(current, { ...roster, signUps: options })
  const isNew = ({ optionId }: ScopeItem): boolean => options.some((option) => option.optionId === optionId)
  return current
    .filter(({ closed }) => !closed)
    .flatMap((meeting) => {
      const isFree = meeting.scopeText === everybodyText() || awaitsAttendees(meeting, roster.signUps)
      const text = isFree ? texts.get(meeting) : null
      const next = withAttendees(meeting, text ?? meeting.scopeText, roster)
      return text || next.scopes.some(isNew) ? [next] : []
    })
}

/** The session with or without the people of an option. It is then for those who chose it, and for people who were added singly. */
export function withOption(meeting: MeetingPlan, optionId: string, roster: ScopeRoster, isNamed: boolean): MeetingPlan {
  const ids = [
    ...meeting.scopes.map((item) => item.optionId).filter((id) => id !== optionId),
    ...(isNamed ? [optionId] : []),
  ]
  const options = (roster.signUps ?? []).filter((option) => option.optionId && ids.includes(option.optionId))
  const cleared = withAttendees(meeting, "", roster)
  const scopeText = options.map(({ label }) => label).join("; ")
  return { ...cleared, scopeText, scopes: [...options.map(signUpItem), ...cleared.scopes] }
}
