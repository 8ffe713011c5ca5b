// Keeps what each person believes, from the texts that they were given, and holds the three rules against it.

import {
  DAYS,
  DEBATES,
  DEPUTIES,
  type Facts,
  type Kind,
  kindOf,
  MEETINGS,
  type Message,
  PLENARIES,
  READERS,
  SMALL_MEETING,
  stageKey,
  type Truth,
  type Values,
  VOTE,
  WITH_MAIL,
} from "./cast"
import {
  asksToConfirm,
  chairedIn,
  isCalledBack,
  isFirstNotice,
  isForStaff,
  needsNoNews,
  OWN_STAGE,
  readText,
  type Statement,
} from "./reader"
import { StaffNews } from "./staff"

/**
 * `untrue`: a waiting or mailed sentence is not true now. `untold`: nothing waits for somebody who believes something false, or who
 * does not know where they are expected or what they chair. `needless`: a text waits although nothing in it differs from what its reader heard.
 * `rewritten`: a figure or paper of a past day has changed. `miscounted`: pages, phones and papers give different counts.
 */
export type Fault = {
  readonly rule: "untrue" | "untold" | "needless" | "rewritten" | "miscounted"
  readonly detail: string
}
type Belief = Values & { readonly isLost?: boolean }

const FIELDS = ["day", "time", "place"] as const
const UNHEARD: readonly Belief[] = [{ isLost: true }]
const IN_HANDBOOK: readonly Kind[] = ["meeting", "bed", "bus", "meal"]

const isOfSession = (key: string): boolean =>
  [...IN_HANDBOOK, "seat"].includes(kindOf(key)) && !key.endsWith(SMALL_MEETING)
const agrees = (stated: Values, known: Values): boolean =>
  FIELDS.every((field) => !stated[field] || stated[field] === known[field])
const show = (belief: Belief | undefined): string =>
  !belief || belief.isLost
    ? "nothing"
    : FIELDS.map((field) => belief[field])
        .filter(Boolean)
        .join(" ")
const startOf = ({ day, time }: Values): number => Date.parse(`2027-01-${day?.padStart(2, "0")}T${time}+08:00`)

class Person {
  hasFirstNotice = false
  readonly texts: string[] = []
  /** Several beliefs for one key: a text was copied and may or may not have been heard. */
  readonly beliefs = new Map<string, readonly Belief[]>()
  /** What may be told again, as after leave, even if it is as it was. */
  readonly repeatable = new Set<string>()
  /** The meetings that they know they chair. */
  readonly chaired = new Set<string>()
  /** Every belief that a later text has replaced. */
  readonly former = new Map<string, readonly Belief[]>()

  constructor(readonly name: string) {}

  believed(key: string): readonly Belief[] {
    return this.beliefs.get(key) ?? UNHEARD
  }

  update(key: string, news: Belief): void {
    this.former.set(key, [...(this.former.get(key) ?? []), ...this.believed(key)])
    this.beliefs.set(
      key,
      this.believed(key).map((belief) => ({ ...belief, ...news })),
    )
  }

  /** After leave people count on their meetings, rides and meals again, as they last heard of them. */
  comeBack({ common }: Truth): void {
    for (const [key, beliefs] of this.beliefs)
      if (isOfSession(key) && key in common)
        this.beliefs.set(
          key,
          beliefs.map((belief) => ({ ...belief, isLost: !belief.time })),
        )
  }

  /** Whoever takes the stage finds the others on their page, and hears of each change from then on. */
  private enterStage({ people }: Truth): void {
    const keys = new Set([...this.beliefs.keys(), ...Object.keys(people[this.name])])
    for (const key of keys) if (kindOf(key) === "stage") this.update(key, { isLost: !people[this.name][key] })
  }

  /** Nobody has to know their seat. */
  wrongBeliefs(key: string, facts: Facts): Belief[] {
    const fact = facts[key]
    return this.believed(key).filter((belief) =>
      belief.isLost ? fact && kindOf(key) !== "seat" : !fact || !agrees(fact, belief),
    )
  }

  /** What a text says to this person. In a group they skip other people's names, meetings and buses. */
  read({ way, text, covers }: Message, { people, regained }: Truth): Statement[] {
    const facts = { ...(covers?.includes(this.name) && regained[this.name]), ...people[this.name] }
    const rides = Object.keys(facts).filter((key) => kindOf(key) === "bus")
    const isOwn = ({ key, names, values }: Statement): boolean => {
      if (names.length > 0) return names.includes(this.name)
      return kindOf(key) === "bus" && values.place ? values.place === facts[key]?.place : key in facts
    }
    return readText(text)
      .flatMap((statement) => (statement.key === "bus" ? rides.map((key) => ({ ...statement, key })) : [statement]))
      .map((statement) => (statement.key === OWN_STAGE ? { ...statement, key: stageKey(this.name) } : statement))
      .filter((statement) => way !== "group" || isOwn(statement) || (statement.isLoss && statement.names.length === 0))
  }

  hear(message: Message, truth: Truth): void {
    this.texts.push(`(${message.way}) ${JSON.stringify(message.text)}`)
    // Somebody on leave skips an invitation in the group.
    const isInvited = (message.covers ?? message.readers).includes(this.name) || !truth.onLeave.includes(this.name)
    if (!this.hasFirstNotice && isFirstNotice(message.text) && isInvited) {
      this.hasFirstNotice = true
      const facts = { ...truth.regained[this.name], ...truth.people[this.name] }
      const keys = new Set([...this.beliefs.keys(), ...Object.keys(facts)])
      for (const key of [...keys].filter((own) => isOfSession(own) && kindOf(own) !== "seat")) {
        const fact = facts[key]
        const copied = this.believed(key).filter(({ isLost }) => !isLost)
        this.update(key, { ...fact, isLost: !fact })
        // A group's text names no bedroom or bus, so it corrects none that a copied text has named.
        if (fact && message.way === "group" && ["bed", "bus"].includes(kindOf(key)))
          this.beliefs.set(key, [fact, ...copied.map(({ place }) => ({ ...fact, place }))])
      }
      // The invitation of a deputy goes without saying that they vote.
      this.update(VOTE, { isLost: !facts[VOTE] })
      if (message.way !== "group") this.enterStage(truth)
      // The handbook also has the meetings that somebody on leave misses.
      const index = DEPUTIES.indexOf(this.name)
      for (const key of index < 0 ? [] : [...PLENARIES, DEBATES[index % 2]])
        if (!facts[key]) this.update(key, { ...truth.common[key], isLost: true })
      // A personal notice links to the seats, which its reader may have looked at.
      for (const [key, fact] of Object.entries(message.way === "group" ? {} : truth.people[this.name]))
        if (kindOf(key) === "seat" && isOfSession(key)) this.beliefs.set(key, [...this.believed(key), fact])
    }
    if (isCalledBack(message.text)) this.comeBack(truth)
    // Losses come first, because a change may be worded as a loss and a gain.
    for (const { key, sentence, values, isLoss } of this.read(message, truth).sort((a, b) => +b.isLoss - +a.isLoss)) {
      if (key === stageKey(this.name) && (isLoss || this.believed(key).some(({ isLost }) => isLost)))
        this.enterStage(truth)
      // Nobody expects their old seat in another room.
      if (key === SMALL_MEETING && values.place && this.believed(key).some(({ place }) => place !== values.place))
        this.update(`seat at ${key}`, { isLost: true })
      // Seats and rides go with their meeting, and all of the session goes with leave. A lost bed is told in words.
      const isGone = (known: string): boolean =>
        key === "leave" ? isOfSession(known) && known !== "bed" : known.endsWith(key)
      if (isLoss || key === "leave")
        for (const known of [...this.beliefs.keys()].filter(isGone)) this.update(known, { isLost: true })
      else if (!isFirstNotice(sentence) || key in truth.people[this.name])
        this.update(key, { ...values, isLost: false })
    }
  }
}

/** Whether the office may or may not count this fact as the person's: leave is not yet published, or their meetings are over. */
function isUndecided(name: string, key: string, { people, unpublished, now }: Truth): boolean {
  const hasMeeting = MEETINGS.some((title) => isOfSession(title) && people[name][title]?.until > now)
  return (isOfSession(key) && unpublished.includes(name)) || (kindOf(key) === "meal" && !hasMeeting)
}

function isTrueFor(name: string, { key, values, old, isLoss }: Statement, truth: Truth): boolean {
  if (key === "leave") return truth.onLeave.includes(name)
  const fact = truth.people[name][key]
  const common = truth.common[key]
  if ((fact ?? common)?.from <= truth.now) return true
  if (isLoss) return !fact || isUndecided(name, key, truth) || (kindOf(key) !== "meeting" && !agrees(old, fact))
  if (fact) return agrees(values, fact)
  // Everybody's first notice says when the session opens, also to those who do not attend.
  const mayBeNamed = kindOf(key) === "meeting" || isUndecided(name, key, truth)
  return mayBeNamed && common !== undefined && agrees(values, { ...common, place: common.place ?? values.place })
}

/** A ride that its reader will not take anyway may be cancelled under a time that they heard earlier. */
const cancelsUnusedRide = (name: string, { key, isLoss }: Statement, { onLeave, common, now }: Truth): boolean =>
  isLoss && kindOf(key) === "bus" && (onLeave.includes(name) || common[key]?.until <= now)

export class Oracle {
  readonly faults: Fault[] = []
  /** The kinds of which a sentence was understood. */
  readonly kindsRead = new Set<Kind>()
  private readonly staff = new StaffNews(this.faults)
  private readonly people = new Map(READERS.map((name) => [name, new Person(name)]))

  /** The last texts that were given to the first person who has a fault. */
  lastTexts(): string[] {
    return (
      this.people.get(READERS.find((name) => this.faults[0]?.detail.slice(0, 24).includes(name)))?.texts.slice(-3) ?? []
    )
  }

  /** `truth`: as it was when the text was worded. */
  hear(message: Message, truth: Truth): void {
    if (isForStaff(message.text)) return void this.staff.hear(message, true)
    for (const person of message.readers.map((name) => this.people.get(name))) {
      const keys = person.read(message, truth).map(({ key }) => key)
      // A ride or meal that only one copied text has named is corrected in private, also after the group's text.
      const copied = keys.filter(
        (key) => ["bus", "meal"].includes(kindOf(key)) && new Set(person.believed(key).map(show)).size > 1,
      )
      person.hear(message, truth)
      for (const title of chairedIn(message, person.name)) person.chaired.add(title)
      for (const key of keys) person.repeatable.delete(key)
      if (message.way === "group") for (const key of copied) person.repeatable.add(key)
    }
  }

  /** A private text was copied, and nobody knows whether it was sent. */
  mayHear(message: Message, truth: Truth): void {
    if (isForStaff(message.text)) {
      this.staff.checkMessage(message, truth)
      return void this.staff.hear(message, false)
    }
    this.checkSentences(message, truth)
    const person = this.people.get(message.readers[0])
    const { hasFirstNotice } = person
    const before = new Map(person.beliefs)
    person.hear(message, truth)
    person.hasFirstNotice = hasFirstNotice
    for (const [key, after] of person.beliefs) {
      const possible = [...(before.get(key) ?? UNHEARD), ...after]
      person.beliefs.set(key, [...new Map(possible.map((belief) => [JSON.stringify(belief), belief])).values()])
    }
  }

  receiveMail(mails: readonly Message[], truth: Truth): void {
    for (const mail of mails) {
      if (isForStaff(mail.text)) this.staff.checkMessage(mail, truth)
      else {
        this.checkSentences(mail, truth)
        this.checkNeed(mail, truth)
      }
      this.hear(mail, truth)
    }
  }

  isInvited(name: string): boolean {
    return this.people.get(name).hasFirstNotice
  }

  withdrawLeave(name: string, truth: Truth): void {
    this.people.get(name).comeBack(truth)
  }

  /** Mail is read only when it is sent, so something may wait for those with mail unless the outbox is empty. */
  check(truth: Truth, all: readonly Message[], isOutboxEmpty: boolean): void {
    this.staff.check(truth, all, isOutboxEmpty)
    const waiting = all.filter(({ text }) => !isForStaff(text))
    for (const name of [...truth.onLeave, ...truth.unpublished]) {
      const { beliefs, repeatable } = this.people.get(name)
      const seats = PLENARIES.map((title) => `seat at ${title}`)
      for (const key of [...beliefs.keys(), ...seats].filter(isOfSession)) repeatable.add(key)
    }
    for (const message of waiting) {
      this.checkSentences(message, truth)
      if (message.way === "private") this.checkNeed(message, truth)
    }
    for (const [name, person] of this.people)
      for (const [key, { isConfirmed, from }] of Object.entries(truth.people[name]))
        if (isConfirmed && from > truth.now && person.wrongBeliefs(key, truth.people[name]).length > 0)
          this.faults.push({ rule: "untold", detail: `${name} counts as having confirmed ${key} without knowing it` })
    for (const name of READERS)
      if (!waiting.some(({ readers }) => readers.includes(name)) && (isOutboxEmpty || !WITH_MAIL.includes(name)))
        this.checkBeliefs(this.people.get(name), truth)
  }

  private checkSentences(message: Message, truth: Truth): void {
    for (const name of message.readers) {
      const person = this.people.get(name)
      for (const statement of person.read(message, truth)) {
        const { key, sentence, old } = statement
        this.kindsRead.add(kindOf(key))
        const earlier = cancelsUnusedRide(name, statement, truth) ? (person.former.get(key) ?? []) : []
        const complain = (why: string): void =>
          void this.faults.push({ rule: "untrue", detail: `${name} reads (${message.way}) "${sentence}", but ${why}` })
        if (key === SMALL_MEETING && message.covers?.includes(name) && !message.text.includes(name))
          complain("the group's text does not name them")
        if (!isTrueFor(name, statement, truth)) complain(`for them ${key} is ${show(truth.people[name][key])}`)
        else if (
          message.way !== "group" &&
          ![...person.believed(key), ...earlier].some((belief) => agrees(old, belief))
        )
          complain(`has heard ${[...new Set(person.believed(key).map(show))].join(" or ")} of ${key}`)
      }
    }
  }

  private checkNeed(message: Message, truth: Truth): void {
    const { way, text, readers } = message
    const person = this.people.get(readers[0])
    if (needsNoNews(text) || (isFirstNotice(text) && !person.hasFirstNotice)) return
    if (asksToConfirm(text, truth.people[person.name])) return
    if (chairedIn(message, person.name).some((title) => !person.chaired.has(title))) return
    const isNews = ({ key }: Statement): boolean =>
      person.repeatable.has(key) ||
      isUndecided(person.name, key, truth) ||
      person.wrongBeliefs(key, truth.people[person.name]).length > 0
    if (!person.read(message, truth).some(isNews))
      this.faults.push({
        rule: "needless",
        detail: `${person.name} learns nothing from (${way}) ${JSON.stringify(text)}`,
      })
  }

  private checkBeliefs(person: Person, truth: Truth): void {
    const { name, beliefs } = person
    const facts = truth.people[name]
    for (const key of new Set([...Object.keys(facts), ...beliefs.keys()])) {
      if (isUndecided(name, key, truth) || (isOfSession(key) && truth.onLeave.includes(name))) continue
      const lastNight = key === "bed" ? Date.parse(`${DAYS.at(-1)}T00:00+08:00`) : undefined
      const start = (facts[key] ?? truth.common[key.replace(/^.* at /, "")])?.from ?? lastNight
      const wrong = person.wrongBeliefs(key, facts).find((belief) => !((start ?? startOf(belief)) <= truth.now))
      const detail = `nothing waits for ${name}, who believes ${show(wrong)} of ${key}, which is ${show(facts[key])}`
      if (wrong) this.faults.push({ rule: "untold", detail })
      if (facts[key]?.isChair && start > truth.now && !person.chaired.has(key))
        this.faults.push({ rule: "untold", detail: `nothing waits for ${name}, who does not know of chairing ${key}` })
    }
  }
}
