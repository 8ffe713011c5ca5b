import { groupedBy } from "@/lib/kernel/grouped"
import { oncePer } from "@/lib/kernel/recent"
import type { ScopeItem } from "../schema"

/**
 * People whom a session's text can name besides groups and persons. `label` names them: "Dinner", "Workshop: Ethics". They have
 * chosen an option or belong to a unit.
 */
export type SignUp = {
  label: string
  /** Null for a yes. */
  choice: string | null
  /** The question of a choice. */
  heading?: string
  optionId?: string
}

export const DECLINES = /^(?:not?\b.*|n|n\/a|false|0|declined|maybe|tb[cd]|[-–—×✗?]|否|不.*|待定)$/iu
const QUESTION =
  /\b(?:will|are|do|you|be|attend(?:ing|ance)?|join(?:ing)?|coming|us|to|for|the|rsvp|ticket|y\/n|yes\/no)\b|您|是否|参加|出席|报名/gi
const WEEKDAY = /\b(?:mon|tues|wednes|thurs|fri|satur|sun)day\b|(?:周|星期)[一二三四五六日]/gi
const OCCASION =
  /(?:breakfast|lunch|luncheon|dinner|banquet|gala|reception|party|tour|visit|workshop|宴|餐|酒会|参观|考察)$/

/** What stands around the name of a sign-up: "those registered for Ethics", "Ethics group". */
const AUDIENCE =
  /\b(?:all|those|people|anyone|who|have|(?:pre-?)?registered|registrants|registration|signed.up|sign.ups?|booked|chose|for|the|by|group|team|stream|staff|members|attendees|participants|delegates|guests|ticket(?:s|ed)?|(?:ticket)?holders|only)\b|已?报名|参加|全体|持票|的?(?:人员|成员|者)|小?组$/gi
const BOOKED = /regist|sign|book|ticket|报名|持票/i
/** A title may contain such a value by chance: "A walk through London". */
export const PERSONAL_DETAIL =
  /city|town|country|address|hotel|language|size|status|name|城市|省份|地区|地址|酒店|状态/i

const wordsOf = (text: string): string =>
  ` ${text
    .normalize("NFKC")
    .toLowerCase()
    .replace(/\p{sc=Han}/gu, " $& ")} `.replace(/[^\p{L}\p{N}]+/gu, " ")

export const lettersOf = (text: string): string =>
  text
    .normalize("NFKC")
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, "")

/** How a session's text names an option. A question of yes or no is named by itself. */
export const signUpLabel = (question: string, choice: string | null): string =>
  choice === null ? question : `${question}: ${choice}`

/** The scope item of those who attend by a sign-up. */
export function signUpItem({ label: ref, optionId }: SignUp): ScopeItem {
  const item = { role: "ATTEND", ref, participationId: null } as const
  return optionId ? { ...item, kind: "OPTION", optionId } : { ...item, kind: "UNIT" }
}

/** The people of each unit, so that a session can name it. */
export const unitSignUps = (people: readonly { unit: string }[]): SignUp[] =>
  [...groupedBy(people, ({ unit }) => lettersOf(unit)).values()].flatMap((same) => {
    const unit = same[0]?.unit
    return unit ? [{ label: unit, choice: unit }] : []
  })

const subjectOf = (text: string): string => lettersOf(text.replace(AUDIENCE, "").replace(QUESTION, ""))

const indexOf = oncePer((signUps: readonly SignUp[]) => ({
  byLabel: groupedBy(signUps, ({ label }) => lettersOf(label)),
  byChoice: groupedBy(signUps, ({ choice }) => lettersOf(choice ?? "")),
  bySubject: groupedBy(signUps, ({ choice, label }) => subjectOf(choice ?? label)),
  byBoth: groupedBy(signUps, ({ choice, heading = "" }) => subjectOf(`${choice ?? ""} ${heading}`)),
}))

/** The sign-up with this label, or else the only one with this value or subject. */
export function signUpNamed(text: string, signUps: readonly SignUp[] = []): SignUp | undefined {
  const wanted = signUps.length > 0 ? lettersOf(text) : ""
  if (wanted === "") return undefined
  const { byLabel, byChoice, bySubject, byBoth } = indexOf(signUps)
  const subject = subjectOf(text)
  // In "Staff, Ethics" the first word is an audience of its own.
  if (subject === "" || /[;；,，、/&+\n]/.test(text)) return byLabel.get(wanted)?.[0] ?? soleOf(byChoice.get(wanted))
  return (
    byLabel.get(wanted)?.[0] ??
    soleOf(byChoice.get(wanted) ?? bySubject.get(subject) ?? byLabel.get(subject) ?? byBoth.get(subject))
  )
}

const soleOf = (found: readonly SignUp[] = []): SignUp | undefined => (found.length === 1 ? found[0] : undefined)

/** "Registered", or the heading of a column of choices: only the session's title tells which sign-up is meant. */
export function refersToSignUps(text: string, signUps: readonly SignUp[] = []): boolean {
  const subject = subjectOf(text)
  if (subject === "") return BOOKED.test(text)
  return [...new Set(signUps.map(({ heading = "" }) => heading))].some((heading) => subjectOf(heading) === subject)
}

/** True for the item of those who have chosen an option. */
export const isSignedUp = ({ kind }: ScopeItem): boolean => kind === "OPTION"

/** Each pair of a sign-up and a session that it may mean. `isCertain`: it fits no other session. `mayContain`: a part of its title is enough. */
export function signUpFits<Session extends { title: string }>(
  signUps: readonly SignUp[],
  sessions: readonly Session[],
  mayContain: (session: Session) => boolean,
): { signUp: SignUp; session: Session; isCertain: boolean }[] {
  const byTitle = groupedBy(sessions, ({ title }) => lettersOf(title))
  const byHeading = (label: string): readonly Session[] => {
    const subject = lettersOf(label.replace(QUESTION, ""))
    const exact = byTitle.get(lettersOf(label)) ?? byTitle.get(subject)
    const occasion = OCCASION.exec(
      lettersOf(
        label
          .replace(/[(（].*/, "")
          .replace(QUESTION, "")
          .replace(WEEKDAY, ""),
      ),
    )
    if (exact || !occasion) return exact ?? []
    return sessions.filter(({ title }) =>
      title.split(/[:：(（暨]| (?:[-–—&]|and|at|with) /).some((part) => lettersOf(part).endsWith(occasion.input)),
    )
  }
  const titles = sessions.filter(mayContain).map((session) => ({ session, words: wordsOf(session.title) }))
  const byChoice = ({ label, choice, heading }: SignUp): readonly Session[] => {
    if (choice === null || heading === undefined) return []
    const exact = byTitle.get(lettersOf(choice))
    if (exact || PERSONAL_DETAIL.test(heading) || DECLINES.test(choice)) return exact ?? []
    // "Friday panel" is also for those who come on both days.
    if (/^(?:day ?\d|第.天)?$/i.test(choice.replace(WEEKDAY, ""))) return []
    const containing = (part: string): Session[] =>
      titles.filter(({ words }) => words.includes(part)).map(({ session }) => session)
    const labelled = containing(wordsOf(label))
    return labelled.length > 0 || !/\p{L}{3}|\p{sc=Han}{2}/u.test(choice) ? labelled : containing(wordsOf(choice))
  }
  const fits = signUps.flatMap((signUp) => {
    const found = signUp.choice === null ? byHeading(signUp.label) : byChoice(signUp)
    return found.map((session) => ({ signUp, session, value: lettersOf(signUp.choice ?? "") }))
  })
  // "Advanced maps" is not for those who chose "Maps".
  const best = [...groupedBy(fits, ({ session }) => session).values()].flatMap((own) =>
    own.filter(
      ({ value }) => value === "" || !own.some((other) => other.value !== value && other.value.includes(value)),
    ),
  )
  const bySignUp = groupedBy(best, ({ signUp }) => signUp)
  return best.map(({ signUp, session }) => ({ signUp, session, isCertain: bySignUp.get(signUp)?.length === 1 }))
}
