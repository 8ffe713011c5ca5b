import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import { phrases } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { partsOutsideBrackets } from "@/lib/kernel/outside-brackets"
import type { CellProblem } from "@/lib/kernel/sheets/import"
import { wordsOf } from "@/lib/kernel/words"
import { headingOf } from "./headings"
import { kindOfWord, NUMBERING, type WordKind, wordsInside } from "./words"

/** `label`: a colon follows it. `listed`: 、 stands before it, which joins things of one kind. */
export type Word = { text: string; kind: WordKind; label: boolean; listed: boolean }
export type LinePerson = { cells: Record<string, string>; problems: CellProblem[] }

/** 姓名： and 电话： say what the word behind them tells by itself. */
export const FIELD_LABEL =
  /(?:姓\s*名|性\s*别|民\s*族|(?:工作)?单\s*位|职\s*务|(?:联系)?电\s*话|手\s*机号?|联系方式|邮\s*箱)\s*[:：]/gu
/** 团　长： and 副 团 长： */
const WIDENED_LABEL = /(?<!\S)(?:\p{Script=Han}\s+){1,3}\p{Script=Han}\s*[:：]/gu
const PHONE = /(?<![\d@\w])1\d{2}[ -]?\d{4}[ -]?\d{4}(?![\d@\w])/g
/** A dash or a plus between a name and what follows it. */
const JOINT = /(?<=[\p{Script=Han})）])[-—－+＋]{1,4}|[-—－+＋]{1,4}(?=\p{Script=Han})/gu
/** What a chat puts beside a name: @, 👌. */
const CHAT_MARKS = /[@＠](?=\p{Script=Han})|[\p{Extended_Pictographic}\p{Emoji_Modifier}]\ufe0f?/gu
/** 2. before a further name of the line, and 等3人 behind the last. */
const COUNTING = /(?<=[\s\p{Script=Han}])\d{1,4}[.．、](?=\s*\p{Script=Han})|[等共]\s*\d+\s*[人名位](?:同志)?/gu
const DUTY = /^(?:代表团)?((?:常务)?副?[团组]长|召集人|联络员)$/u
const MEMBERS = /^(?:代表|成员|团员|组员|委员|(?:参[会加]|与会)?(?:人员|名单)|参[会加]人?|出席)$/u

/** The words of a line without its number. */
export function wordsIn(line: string): Word[] {
  const text = line
    .replace(/\s+/gu, (gap) => (gap.includes("\t") ? "\t" : " "))
    .replace(NUMBERING, "")
    .replace(CHAT_MARKS, " ")
    .replace(COUNTING, "、")
    .replace(FIELD_LABEL, " ")
    .replace(WIDENED_LABEL, (label) => label.replace(/\s/gu, ""))
    .replace(PHONE, (phone) => ` ${phone.replace(/\D/g, "")} `)
    .replace(JOINT, " ")
    .replace(/(?<!\s)\s*([:：])/gu, "$1 ")
    .replace(/(?<!\s)\s+(?=[(（])/gu, "")
  return partsOutsideBrackets(text, ",，;；。/|\t").flatMap((clause) =>
    partsOutsideBrackets(clause, "、").flatMap((part, item) => {
      const words = /\p{Script=Han}|\d|@/u.test(part) ? wordsOf(part) : [part]
      return words.map((written, index): Word => {
        const bare = written.replace(/[:：]$/u, "")
        return { text: bare, kind: kindOfWord(bare), label: bare !== written, listed: item > 0 && index === 0 }
      })
    }),
  )
}

/** 东山镇罗小雪 is two words. 文化局长 behind a name is that person's post, and no 文化 who is 局长. */
function separated(words: readonly Word[]): Word[] {
  return words.flatMap((word, index) => {
    const isPost = word.kind === "post" && !word.listed && words[index - 1]?.kind === "name"
    const inside = word.label || word.kind === "name" || isPost ? [word.text] : wordsInside(word.text)
    if (inside[0] === word.text) return [word]
    return inside.map(
      (text, at): Word => ({
        text,
        kind: kindOfWord(text),
        label: false,
        listed: at === 0 ? word.listed : inside.every((part) => kindOfWord(part) === "name"),
      }),
    )
  })
}

export const isNameLike = ({ kind }: Pick<Word, "kind">): boolean =>
  kind === "name" || kind === "perhaps" || kind === "either"

const warning = (field: string, code: string, value: string): CellProblem => ({
  field,
  code,
  severity: "warning",
  data: { value: value.slice(0, 60) },
})

/** With more words between two names, a line is a text and no list. */
const MOST_DETAILS = 10

/** What a label says of the people behind it: 团长：, 城关镇代表团：, 财政局：. */
export function labelCells({ text, kind }: Word): Record<string, string> {
  const duty = DUTY.exec(splitAnnotation(text).name)?.[1]
  if (duty) return { duty }
  if (MEMBERS.test(splitAnnotation(text).name)) return {}
  const heading = headingOf(text)
  if (heading) return { [heading.field]: heading.value }
  if (kind === "post") return { post: text }
  return kind === "other" ? { remark: text } : { unit: text }
}

/** Adds a word that is no name to a person. Nothing is dropped: what has no field becomes the remark. */
function addDetail({ cells, problems }: LinePerson, { text, kind }: Word): void {
  if (kind === "away") {
    cells.name = `${cells.name}（${text}）`
    return
  }
  const duty = DUTY.test(text) && "post" in cells
  const field = duty ? "duty" : isNameLike({ kind }) ? "unit" : kind
  if (kind === "name" || kind === "perhaps") problems.push(warning("unit", "word_as_unit", text))
  if (field !== "other" && field !== "listNumber" && !(field in cells)) cells[field] = text
  else {
    cells.remark = phrases([cells.remark, text], officeLocale())
    problems.push(warning("remark", "word_as_remark", text))
  }
}

/** The number before a name. Before a word that only may be one, it opens the line or counts on: 52 in 女 52 石桥镇 is a detail. */
function isRunningNumber(words: readonly Word[], index: number): boolean {
  const [word, next] = words.slice(index, index + 2)
  if (word?.kind !== "listNumber" || !next || !isNameLike(next)) return false
  const countsOn = words.slice(0, index).some(({ text }) => Number(text) + 1 === Number(word.text))
  return next.kind === "name" || index === 0 || countsOn
}

/**
 * The people of one line. What stands behind a name belongs to it, unless the line begins with such a word and ends with a
 * name: then each belongs to the names behind it. `onePerLine`: most lines of the list have one person with details.
 */
export function peopleIn(written: readonly Word[], onePerLine: boolean): LinePerson[] {
  const words = separated(written).filter((_, index, all) => !isRunningNumber(all, index))
  const plain = words.filter(({ label }) => !label)
  const sure = plain.filter(({ kind }) => kind === "name").length
  const enumeration = plain.every(isNameLike) && (sure > 2 || !onePerLine) && (plain.length > 2 || sure !== 1)
  const first = plain.find(({ kind }) => kind === "name") ?? plain.find(isNameLike)
  const lastName = words.findLastIndex(({ kind }) => kind === "name")
  const isPerson = (word: Word, index: number): boolean => {
    if (word.label) return word.kind === "name" && index === lastName
    if (word === first || (enumeration && isNameLike(word))) return true
    const inList = word.listed || words[index + 1]?.listed === true
    if (word.kind === "name") return inList || !onePerLine || words[index - 1] !== first
    return (inList || sure > 2) && (word.kind === "perhaps" || (inList && word.kind === "either") || isLongName(word))
  }
  const persons = words.map(isPerson)
  if (
    persons.some((_, index) => index >= MOST_DETAILS && !persons.slice(index - MOST_DETAILS, index + 1).includes(true))
  )
    return []
  const leading = persons[0] === false && !words[0]?.label && persons.at(-1) === true
  const people: LinePerson[] = []
  let labelled: Record<string, string> = {}
  let before: Word[] = []
  for (const [index, word] of words.entries()) {
    const last = people.at(-1)
    if (persons[index]) {
      const person = {
        cells: { name: word.text },
        problems: word.kind === "name" ? [] : [warning("name", "unsure_name", word.text)],
      }
      for (const detail of before) addDetail(person, detail)
      people.push({ ...person, cells: { ...labelled, ...person.cells } })
      if (!leading) before = []
    } else if (word.label) {
      const { groupName, category } = labelled
      labelled = { ...(groupName ? { groupName } : {}), ...(category ? { category } : {}), ...labelCells(word) }
    } else if (last && !leading) addDetail(last, word)
    else before = persons[index - 1] ? [word] : [...before, word]
  }
  return people
}

/** 乌兰其其格 among other names. */
const isLongName = ({ text, kind }: Word): boolean =>
  kind === "other" && /^\p{Script=Han}{5,7}$/u.test(splitAnnotation(text).name)
