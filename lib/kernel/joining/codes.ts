import { LOCALES } from "../locale"
import { digitsOf, JOIN_LIMITS, type JoinDetails } from "./details"
import { replaceLinks } from "./links"
import { VIDEO_SERVICES } from "./words"

/** `phoneCode` is typed after dialling. */
type Kind = "number" | "passcode" | "phoneCode" | "phone"
/** A phrase that gives a joining detail, with the index of its line. */
export type Code = { readonly kind: Kind; readonly value: string; readonly phrase: string; readonly line: number }

/** No service writes a longer line, and the patterns below are not linear in it. */
const LONGEST_PHRASE = 300

const NUMBER_WORDS = String.raw`\bID\b|(?:meeting|webinar) (?:number|no\b)|access code`
const NUMBER_LABEL = new RegExp(`${NUMBER_WORDS}|会议(?:号|号码|编号)?$|入会号`, "i")
const PASSCODE_WORDS = `(?:new )?(?:(?:zoom|teams|webex|腾讯会议) ?)?(?:numeric )?(?:(?:meeting|webinar|event) )?(?:pass(?:code|word)|pwd?\\b)|(?:zoom|teams|webex) code|新?(?:会议|入会|参会)?(?:密码|口令)`
export const NAMES_NUMBER = new RegExp(`${NUMBER_WORDS}|[会议]号`, "iu")
export const NAMES_PASSCODE = new RegExp(PASSCODE_WORDS, "iu")
const PASSCODE = new RegExp(
  String.raw`^(?:the )?(?:${PASSCODE_WORDS})(?: ?[:：] ?| ?(?=\d)|(?: is | ?[=–-] | |[是为] ?)(?=\S*\d))([!-~]{3,64}(?: ?[(（].*[)）])?)$`,
  "iu",
)
/** "The passcode is below" gives none. */
const NO_PASSCODE = String.raw`(?:above|below|attached|needed|required|optional|unchanged|same|coming|pending|private|secret|confidential|tb[acd]|none|\w+ed)\b`
/** "Password is bluebell", "Passcode 447 190" */
const SPOKEN = new RegExp(
  String.raw`^(?:the )?(?:${PASSCODE_WORDS})(?:(?: is| is now) (?!${NO_PASSCODE})([a-z]{4,30})|(?: is| ?[:：=])? ?(\d{3} \d{3}))[.!]?$`,
  "iu",
)
/** The words between "passcode" and the code in a sentence. */
const LINKING = String.raw`(?:[ :：=–-]|\b(?:is|now|has|been|changed|to|will|be)\b|[已现更改换变为是成]){0,12}`
const CODE_IN_SENTENCE = String.raw`(?!20\d\d\b)(?=[a-z]{0,11}\d)[a-z\d]{4,12}`
/** "Please note that the passcode has changed to 778899", 密码改为6644 */
const SENTENCE = new RegExp(String.raw`(?:${PASSCODE_WORDS})${LINKING}(${CODE_IN_SENTENCE})(?![\w:/-])`, "iu")
/** These passwords are meant for everybody in the room. */
export const OF_THE_ROOM = /wi-?fi|wlan|\bdoor\b|无线|网络|门禁/iu
const NUMBER = /^([^\d+]{1,40}?)[:： ]*(\d[\d -]{7,18}\d)\.?$/u
const SERVICE_NUMBER = new RegExp(String.raw`^(?:(?:${VIDEO_SERVICES})[:： ]*)?(\d[\d -]{7,18}\d)$`, "iu")
const LABELLED_WORD = /^[^\d:：]{1,30}[:：] ?([!-~]{4,64})$/u
const PHONE_CODE = /^[^\d+]{1,40}\d[\d ]{3,20}#$|^PIN[:：]? ?\d[\d ]{3,20}$/u
/** An international number, or a national one that dials a code after commas. A label or its country may come first. */
const PHONE = /^(?:[^\d+:：]{1,30}[:：] ?)?((?:\([A-Z]{2}\) ?)?(?:\+\d[\d ().-]{6}|[\d ().-]{7,20},,\d).*)$/u
/** Chinese punctuation, the place before a passcode that follows a number or a clause, and the end of a passcode in a sentence. */
const PHRASE_END = new RegExp(
  String.raw`[，。；]|(?:(?<=\d)[,;/]?|[,;.]) (?=(?:the )?${PASSCODE_WORDS})|[.,;](?<=(?:${PASSCODE_WORDS})${LINKING}(?:\d{3,20}|${CODE_IN_SENTENCE}).)(?: |$)|[.,;](?<=(?:${PASSCODE_WORDS}) is [a-z]{4,30}.) `,
  "iu",
)

/** A passcode may follow a link on its line. */
const AFTER_LINK = new RegExp(String.raw`\0[,;]? ?(?=${PASSCODE_WORDS})`, "giu")

/** Brackets with a passcode in them set it off from the words around them. */
const BRACKETED = new RegExp(`[(（]([^()（）]{0,100}(?:${PASSCODE_WORDS})[^()（）]{1,100})[)）]`, "giu")

/** The phrases of a line, without links, bullets and invisible marks. One that leads to a link ends in a colon. */
export const splitPhrases = (line: string): string[] =>
  replaceLinks(line.replace(/<(?:tel|sip|mailto):[^<>]{0,200}>|\p{Cf}/gu, ""), "\0")
    .replace(/(?:[:：] ?)?<\0>|[:：] ?\0/g, ":；")
    .replace(BRACKETED, "；$1；")
    .replace(AFTER_LINK, "；")
    .replaceAll("\0", "")
    .replace(/\s+/gu, " ")
    .split(PHRASE_END)
    .map((phrase) => phrase.trim().replace(/^[•·*-] ?/u, ""))
    .filter((phrase) => phrase !== "")

/** Under a label in another language, a meeting number is known from the link, and a passcode by following it. */
function classify(phrase: string, link: string, previous: Kind | undefined): Pick<Code, "kind" | "value"> | null {
  if (phrase.length > LONGEST_PHRASE) return null
  const [, phone] = PHONE.exec(phrase) ?? []
  if (phone) return { kind: "phone", value: phone }
  const [, passcode] = PASSCODE.exec(phrase) ?? (OF_THE_ROOM.test(phrase) ? null : SENTENCE.exec(phrase)) ?? []
  const [, spokenWord, spokenDigits] = SPOKEN.exec(phrase) ?? []
  const value = spokenWord ?? spokenDigits?.replace(" ", "") ?? passcode
  if (value) return { kind: "passcode", value }
  if (PHONE_CODE.test(phrase)) return { kind: "phoneCode", value: phrase }
  const [, label = "", number] = NUMBER.exec(phrase) ?? []
  if (number && (NUMBER_LABEL.test(label) || link.includes(digitsOf(number)))) return { kind: "number", value: number }
  const [, word] = LABELLED_WORD.exec(phrase) ?? []
  return word && previous === "number" && /\d/.test(word) && !/\d:\d\d/.test(word)
    ? { kind: "passcode", value: word }
    : null
}

/** One plain phone number may be somebody's own, as in a signature. A list of them, or one with a code, is the service's. */
function withoutOwnPhones(codes: readonly Code[]): Code[] {
  const isBare = (code: Code | undefined): boolean => code?.kind === "phone" && /^[+(]/.test(code.phrase)
  return codes.filter((code, at) => {
    if (code.kind !== "phone" || code.value.includes("#") || codes[at + 1]?.kind === "phoneCode") return true
    const neighbours = [codes[at - 1], codes[at + 1]].filter((other) => other && Math.abs(other.line - code.line) === 1)
    return (
      isBare(code) &&
      neighbours.some((other) => other?.kind === "phone" && (isBare(other) || other.value.includes("#")))
    )
  })
}

/** Finds the meeting numbers, passcodes and numbers to dial in the lines of a text. `link` is the meeting's. */
export function findCodes(lines: readonly string[], link: string): Code[] {
  const codes: Code[] = []
  let previous: Kind | undefined
  /** Digits without a known label are the meeting number if a passcode follows them. */
  let digits: Code | undefined
  for (const [line, text] of lines.entries())
    for (const phrase of splitPhrases(text)) {
      const code = classify(phrase, link, previous)
      if (digits && code?.kind === "passcode" && codes.every(({ kind }) => kind !== "number")) codes.push(digits)
      if (code) codes.push({ ...code, phrase, line })
      const [, value] = (!code && SERVICE_NUMBER.exec(phrase)) || []
      digits = value ? { kind: "number", value, phrase, line } : undefined
      previous = code?.kind
    }
  return withoutOwnPhones(codes)
}

/** The codes that a phone dials by itself after the number, such as ",,84105527396#". */
const DIALLED_CODES = /,,[\d,#*]+/

/** Services name the country of each number, or give its ISO code. */
function linesInCountry(lines: readonly string[], country: string): string[] {
  const names = LOCALES.map((locale) => new Intl.DisplayNames([locale], { type: "region" }).of(country))
  return lines.filter(
    (line) => line.split(/[\s()]/).includes(country) || names.some((name) => name && line.includes(name)),
  )
}

/** A number in `country` if there is one, and with the codes in it if any line has them. */
function choosePhone(lines: readonly string[], country: string): string {
  const local = country ? linesInCountry(lines, country) : []
  const choices = local.length > 0 ? local : lines
  const line = choices.find((other) => other.includes("#")) ?? choices[0] ?? ""
  const [dialled = ""] = (!line.includes("#") && DIALLED_CODES.exec(lines.join("\n"))) || []
  return line.replace(/^[^+]*\+[\d ().-]*\d/, (number) => number + dialled)
}

/** The first number and passcode, and one line to dial with its code. `country`: the ISO code of the readers' country, or "". */
export function chooseCodes(codes: readonly Code[], country: string): Omit<JoinDetails, "joinUrl"> {
  const valuesOf = (wanted: Kind): string[] => codes.filter(({ kind }) => kind === wanted).map(({ value }) => value)
  const phone = choosePhone(valuesOf("phone"), country)
  const [phoneCode] = valuesOf("phoneCode")
  return {
    joinNumber: valuesOf("number")[0] ?? "",
    joinPasscode: (valuesOf("passcode")[0] ?? "").slice(0, JOIN_LIMITS.joinPasscode),
    joinDialIn: [phone, phoneCode].filter(Boolean).join(" · ").slice(0, JOIN_LIMITS.joinDialIn),
  }
}

/** The `tel:` address of a dial-in line, with the codes that it dials; "" if it has no number. */
export function dialAddress(line: string): string {
  const [number] = /\+?\d[\d ().-]{6,}(?:,,[\d,#*]+)?/.exec(line) ?? []
  if (!number || digitsOf(number).length < 7) return ""
  const [, pin] = (!DIALLED_CODES.test(number) && /PIN[:：]? ?(\d[\d ]*)/.exec(line)) || []
  return `tel:${(pin ? `${number},,${pin}#` : number).replace(/[ ().-]/g, "").replaceAll("#", "%23")}`
}
