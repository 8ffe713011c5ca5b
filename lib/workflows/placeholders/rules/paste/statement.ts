import type { Lookup } from "./lookup"
import type { Reply } from "./reply-lines"
import type { Token, TokenKind } from "./tokens"
import { bearersOf, peopleIn, type WrittenPerson } from "./written-people"

/** What a reply says, apart from the table. */
export type Statement = {
  /** They come. */
  readonly coming: readonly WrittenPerson[]
  /** They do not come, or no longer. */
  readonly absent: readonly WrittenPerson[]
  /** `swap`: one name takes the place of another. `substitute`: 替会. */
  readonly is: "names" | "swap" | "substitute" | "leave" | "received" | "unclear"
  readonly reason: readonly Token[]
  /** Whoever wrote the line, or is spoken to. */
  readonly bystanders: readonly Token[]
  /** It has words that may change its meaning. */
  readonly isDoubtful: boolean
}

/** A first name that is the writer's: the unit's liaison, one before a colon, or one before the unit is named. 许科， is the reader. */
function bystanderIn(
  { tokens, unit }: Reply,
  people: readonly WrittenPerson[],
  lookup: Lookup,
): { name: Token; isSure: boolean } | null {
  const [first, second] = people
  if (!first) return null
  const { name } = first
  const between = tokens.filter(({ from, to }) => from >= name.to && to <= (second?.name.from ?? Infinity))
  const has = (...kinds: TokenKind[]): boolean => between.some(({ kind }) => kinds.includes(kind))
  const bearers = bearersOf(name, unit, lookup)
  if (
    name === tokens[0] &&
    /^[，,]/u.test(between[0]?.text ?? "") &&
    bearers.length === 0 &&
    (name.kind === "title" || /^.科$/u.test(name.text))
  )
    return { name, isSure: true }
  const isLiaison = bearers.some(({ id }) => id === lookup.unitNamed(unit)?.liaisonId)
  if (!second) return isLiaison && !has("attends") && has("received", "pending") ? { name, isSure: true } : null
  if (has("swap", "for", "leave", "away", "attends") || between.some(({ text }) => /^[、和及与]$/u.test(text)))
    return null
  const isMarked =
    between.some(({ text }) => /[:：]/u.test(text)) ||
    (has("unit") && tokens.some(({ kind, to }) => kind === "unit" && to <= name.from))
  if (
    isMarked ||
    (isLiaison &&
      !first.details.some(({ kind, from }) => kind === "post" && from - name.to < 2 && between.at(-1)?.from !== from))
  )
    return { name, isSure: true }
  return has("unit") && !has("post") ? { name, isSure: false } : null
}

type Meaning = Pick<Statement, "is"> & Partial<Pick<Statement, "coming" | "absent" | "reason" | "isDoubtful">>
const UNCLEAR: Meaning = { is: "unclear" }

/** One person comes for at most one other. What is said behind the absent one, and any word such as 出差, is the reason. */
function pair(
  is: "swap" | "substitute",
  tokens: readonly Token[],
  coming: WrittenPerson[],
  absent: WrittenPerson[],
): Meaning {
  if (coming.length !== 1 || absent.length > 1 || tokens.some(({ kind }) => kind === "pending")) return UNCLEAR
  const from = absent[0]?.name.to ?? 0
  const start = coming[0]?.name.from ?? 0
  const to = start < from ? Infinity : start
  const isBetween = (token: Token): boolean => token.from >= from && token.to <= to
  const reason = tokens.filter(
    (token) => token.kind === "away" || (token.kind === "word" && token.text.length > 1 && isBetween(token)),
  )
  const isPartial = reason.some(({ text }) => /[不没未别或午]/u.test(text))
  return { is, coming, absent, reason, isDoubtful: isPartial }
}

function meaningOf(
  tokens: readonly Token[],
  people: readonly WrittenPerson[],
  headId: string | null | undefined,
  lookup: Lookup,
): Meaning {
  const find = (...kinds: TokenKind[]): Token | undefined => tokens.find(({ kind }) => kinds.includes(kind))
  const before = (word: Token): WrittenPerson[] => people.filter(({ name }) => name.to <= word.from)
  const after = (word: Token): WrittenPerson[] => people.filter(({ name }) => name.from >= word.to)
  const swap = find("swap")
  const was = find("was")
  const by = find("by")
  const standsFor = find("for")
  const away = find("leave", "away")
  const attends = find("attends")
  if (find("contact")) return UNCLEAR
  if (swap && before(swap).length === 0 && after(swap).length === 2)
    // 改为褚亮参加，冯局长有紧急警情
    return { ...pair("substitute", tokens, after(swap).slice(0, 1), after(swap).slice(1)), isDoubtful: true }
  if (swap) return pair("swap", tokens, after(swap), before(swap))
  if (was) return pair("swap", tokens, before(was), after(was))
  if (standsFor) {
    // In 苗芳（马镇长下村，代会） the verb belongs to the name outside the bracket.
    const isApart = after(standsFor).length === 0 && /[，,]/u.test(tokens[tokens.indexOf(standsFor) - 1]?.text ?? "")
    const coming = isApart ? people.slice(0, 1) : before(standsFor).slice(-1)
    const meaning = pair(
      "substitute",
      tokens,
      coming,
      people.filter((person) => !coming.includes(person)),
    )
    // 周联代孙梅请假 may only pass a request on.
    return isApart || (away && away.from > standsFor.from && !attends) ? { ...meaning, isDoubtful: true } : meaning
  }
  if (by && after(by).length > 0 && (before(by).length > 0 || away))
    return pair("substitute", tokens, after(by), before(by))
  if (!away) {
    // 刘文博（吴局长在市里开会）: the head is named only to say why they do not come.
    const isExcused = ({ name, details }: WrittenPerson): boolean =>
      (name.kind === "title" || lookup.findPeople(name.text).some(({ id }) => id === headId)) &&
      tokens.find(({ from }) => from === Math.max(name.to, ...details.map(({ to }) => to)))?.kind === "word"
    const excused = people.length === 2 ? people.filter(isExcused) : []
    const others = people.filter((person) => !excused.includes(person))
    if (excused.length === 1) return { ...pair("substitute", tokens, others, excused), isDoubtful: true }
    const received = find("received", "pending")
    // In 青山镇谭勇 收到 the name is the writer's, unless it is the head's or has a post.
    const isWriter = ({ name, details }: WrittenPerson): boolean =>
      details.length === 0 &&
      name.to <= (received?.from ?? 0) &&
      !lookup.findPeople(name.text).some(({ id }) => id === headId)
    if (received && !attends && !find("post") && people.every(isWriter)) return { is: "received" }
    const isDoubtful =
      find("pending") !== undefined || (received !== undefined && !attends && before(received).length > 0)
    return people.length > 0 ? { is: "names", coming: people, isDoubtful } : UNCLEAR
  }
  // 不请假了 and 能不能请假 ask for none.
  const lead = tokens[tokens.indexOf(away) - 1]
  if (lead?.kind === "word" && /[不没别否]|取消|撤/u.test(lead.text))
    return attends && people.length === 1 ? { is: "names", coming: people, isDoubtful: true } : UNCLEAR
  // 局长出差，人员待定 asks for no leave.
  if (find("pending") || tokens.filter(({ kind }) => kind === "leave").length > 1) return UNCLEAR
  const absent = before(away).slice(-1)
  const coming = people.filter((person) => !absent.includes(person))
  if (coming.length > 0 && (absent.length > 0 || attends)) {
    const meaning = pair("substitute", tokens, coming, absent)
    return attends ? meaning : { ...meaning, isDoubtful: true }
  }
  if (people.length > 1) return UNCLEAR
  const reason = tokens.filter(({ kind }) => kind === "away" || kind === "word")
  const isPlain = find("leave") && !attends && reason.every(({ kind }) => kind === "away")
  return { is: "leave", absent: people, reason, isDoubtful: !isPlain }
}

export function readStatement(reply: Reply, lookup: Lookup): Statement {
  const bystander = bystanderIn(reply, peopleIn(reply.tokens), lookup)
  const tokens = reply.tokens.filter((token) => token !== bystander?.name)
  const people = peopleIn(tokens)
  const {
    is,
    coming = [],
    absent = [],
    reason = [],
    isDoubtful,
  } = meaningOf(tokens, people, lookup.unitNamed(reply.unit)?.headId, lookup)
  const readAt = new Set([...reason, ...people.flatMap((person) => person.details)].map(({ from }) => from))
  const isUnread = (token: Token): boolean =>
    /[?？]/u.test(token.text) || ((token.kind === "word" || token.kind === "time") && !readAt.has(token.from))
  const bystanders = bystander?.isSure ? [bystander.name] : []
  return { is, coming, absent, reason, bystanders, isDoubtful: isDoubtful === true || tokens.some(isUnread) }
}
