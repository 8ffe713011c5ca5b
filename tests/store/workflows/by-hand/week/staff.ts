// Keeps what the staff believe of the meetings that they do not attend, and holds the messages to staff against it.

import { DEBATES, type Facts, type Message, PLENARIES, STAFF, type Truth, type Values, WITH_MAIL } from "./cast"
import type { Fault } from "./oracle"
import { isForStaff, readStaffNews } from "./reader"

const OF_SESSION = [...PLENARIES, ...DEBATES]
const CANCELLED = "cancelled"

const show = (values: Values | undefined): string =>
  values ? `${values.day} ${values.time} ${values.place}` : CANCELLED

/** What one person knows of one meeting. */
type Knowledge = {
  /** What they heard last, or else what was first published, and what texts have said that were copied since. */
  possible: string[]
  /** What their post at the meeting has told them since. */
  implied: string[]
  /** Whether it has moved since, at a time when nothing else told them. */
  isOwed: boolean
}

export class StaffNews {
  private readonly knowledge = new Map<string, Knowledge>()
  private published: Facts
  /** The holders of the post that follows the first debate. They are told of that. */
  private followers: string[] = []

  constructor(private readonly faults: Fault[]) {}

  private follows(name: string, title: string): boolean {
    return title === DEBATES[0] && this.followers.includes(name)
  }

  private notePublished({ common, followers }: Truth): void {
    this.followers = [...followers]
    for (const name of STAFF)
      for (const title of OF_SESSION) {
        const present = show(common[title])
        const known = this.knowledge.get(name + title) ?? { possible: [present], implied: [], isOwed: false }
        this.knowledge.set(name + title, known)
        if (this.follows(name, title)) known.implied.push(present)
        else if (this.published && show(this.published[title]) !== present) known.isOwed = true
      }
    this.published = common
  }

  /** `isCertain`: false for a text that was only copied. */
  hear({ text, readers }: Message, isCertain: boolean): void {
    for (const { key, values, isLoss } of readStaffNews(text))
      for (const name of readers) {
        const known = this.knowledge.get(name + key)
        const heard = isLoss ? CANCELLED : show(values)
        if (!known?.isOwed) continue
        if (!isCertain) known.possible.push(heard)
        // A text that was worded before the last move leaves that one owed.
        else Object.assign(known, { possible: [heard], implied: [], isOwed: heard !== show(this.published[key]) })
      }
  }

  /** Each sentence is true, and is news to a reader who has to hear it. Each reader has such a sentence. */
  checkMessage({ way, text, readers }: Message, { common }: Truth): void {
    const statements = readStaffNews(text)
    const isNews = (name: string, title: string): boolean => {
      const known = this.knowledge.get(name + title)
      if (!known?.isOwed || this.follows(name, title)) return false
      return [...known.possible, ...known.implied].some((belief) => belief !== show(common[title]))
    }
    const complain = (rule: Fault["rule"], why: string): void =>
      void this.faults.push({ rule, detail: `${why} (${way}) ${JSON.stringify(text)}` })
    for (const { key, values, isLoss } of statements) {
      if ((isLoss ? CANCELLED : show(values)) !== show(common[key]))
        complain("untrue", `${readers} reads otherwise than ${show(common[key])} of ${key} in`)
      if (!readers.some((name) => isNews(name, key))) complain("needless", `${readers} learns nothing of ${key} from`)
    }
    for (const name of readers)
      if (!statements.some(({ key }) => isNews(name, key))) complain("needless", `${name} learns nothing from`)
  }

  check(truth: Truth, waiting: readonly Message[], isOutboxEmpty: boolean): void {
    this.notePublished(truth)
    const messages = waiting.filter(({ text }) => isForStaff(text))
    for (const message of messages) this.checkMessage(message, truth)
    for (const name of STAFF.filter((reader) => isOutboxEmpty || !WITH_MAIL.includes(reader))) {
      const own = messages.filter(({ way, readers }) => way === "private" && readers.includes(name))
      const named = own.flatMap(({ text }) => readStaffNews(text)).map(({ key }) => key)
      for (const title of OF_SESSION.filter((other) => !named.includes(other))) {
        const { possible, implied, isOwed } = this.knowledge.get(name + title)
        const fact = truth.common[title]
        const wrong = possible.find((belief) => belief !== show(fact))
        // A cancelled meeting is news until the day on which it was expected.
        const isAhead = (fact?.from ?? Date.parse(`2027-01-${wrong?.split(" ")[0]}T00:00+08:00`)) > truth.now
        const detail = `nothing waits for ${name}, who believes ${wrong} of ${title}, which is ${show(fact)}`
        if (isOwed && wrong && isAhead && !implied.includes(show(fact))) this.faults.push({ rule: "untold", detail })
      }
    }
  }
}
