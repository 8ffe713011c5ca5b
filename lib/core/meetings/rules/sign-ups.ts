import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { groupedBy } from "@/lib/kernel/grouped"
import type { ScopeItem } from "../schema"

/**
 * The people who said yes in a column of their list, or who made the same `choice` in it. `label` names them as attendees:
 * "Dinner", "Workshop: Ethics".
 */
export type SignUp = { label: string; choice: string | null; ids: readonly string[] }

const ACCEPTS = /^(?:yes\b.*|y|x|true|1|attending|will attend|going|[✓✔√☑✅]\ufe0f?|是|参加|出席|报名)$/iu
const DECLINES = /^(?:not?\b.*|n|n\/a|false|0|declined|maybe|tb[cd]|[-–—×✗?]|否|不.*|待定)$/iu
/** Such a column may name a session, but not its audience. */
const NO_BOOKING =
  /speak|present|chair|moderat|title|interest|wait|note|comment|second choice|演讲|主持|题目|候补|备注/i
const QUESTION =
  /\b(?:will|are|do|you|be|attend(?:ing|ance)?|join(?:ing)?|coming|us|to|for|the|rsvp|ticket|y\/n|yes\/no)\b|您|是否|参加|出席|报名/gi
const WEEKDAY = /\b(?:mon|tues|wednes|thurs|fri|satur|sun)day\b|(?:周|星期)[一二三四五六日]/gi
const OCCASION =
  /(?:breakfast|lunch|luncheon|dinner|banquet|gala|reception|party|tour|visit|workshop|宴|餐|酒会|参观|考察)$/

const lettersOf = (text: string): string =>
  text
    .normalize("NFKC")
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, "")

/** The possible sign-ups in the extra columns of a list. A cell may hold several choices. */
export function signUpsIn(people: readonly { id: string; keptColumns: KeptColumns }[]): SignUp[] {
  const cells = people
    .flatMap(({ id, keptColumns }) => keptColumns.map(({ heading, text }) => ({ id, heading, text: text.trim() })))
    .filter(({ text }) => text !== "")
  return [...groupedBy(cells, ({ heading }) => heading)].flatMap(([heading, answers]): SignUp[] => {
    const accepted = answers.filter(({ text }) => ACCEPTS.test(text))
    const declined = answers.filter(({ text }) => DECLINES.test(text))
    if (
      accepted.length + declined.length === answers.length ||
      (accepted.length > 0 && (accepted.length + declined.length) * 2 > answers.length)
    )
      return [{ label: heading, choice: null, ids: accepted.map(({ id }) => id) }]
    if (NO_BOOKING.test(heading)) return []
    const choices = answers.flatMap(({ id, text }) =>
      [text, ...text.split(/[;；|\n]/), ...text.split(/[,，、]/)].map((part) => ({ id, choice: part.trim() })),
    )
    return [...groupedBy(choices, ({ choice }) => lettersOf(choice)).values()].map((same) => {
      const choice = same[0]?.choice ?? ""
      return { label: `${heading}: ${choice}`, choice, ids: [...new Set(same.map(({ id }) => id))] }
    })
  })
}

export function signUpNamed(text: string, signUps: readonly SignUp[] = []): SignUp | undefined {
  const wanted = signUps.length > 0 ? lettersOf(text) : ""
  return wanted === "" ? undefined : signUps.find(({ label }) => lettersOf(label) === wanted)
}

/** A person who attends by a sign-up has its label as `ref`. One who was added by hand has none. */
export const isSignedUp = ({ kind, ref }: ScopeItem): boolean => kind === "PERSON" && ref !== ""

/** Each pair of a sign-up and a session that it may mean. `isCertain`: it fits no other session. */
export function signUpFits<Session extends { title: string }>(
  signUps: readonly SignUp[],
  sessions: readonly Session[],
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
  return signUps.flatMap((signUp) => {
    const found = signUp.choice === null ? byHeading(signUp.label) : (byTitle.get(lettersOf(signUp.choice)) ?? [])
    return found.map((session) => ({ signUp, session, isCertain: found.length === 1 }))
  })
}
