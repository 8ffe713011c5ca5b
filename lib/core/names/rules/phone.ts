import { isSupportedCountry, parsePhoneNumberFromString, validatePhoneNumberLength } from "libphonenumber-js/max"
import { singleGaps, withoutEnd } from "@/lib/kernel/gaps"
import { isInChina, officeProfile } from "@/lib/kernel/office-profile"
import { normaliseDigits } from "./normalise"

type PhoneProblem =
  | "phone_short"
  | "phone_long"
  | "phone_letters"
  | "phone_several"
  | "phone_not_mobile"
  | "phone_extension"
  | "phone_digits_lost"
export type NormalisedPhone = { readonly phone: string } | { readonly problem: PhoneProblem }

/** With all its remarks. */
const LONGEST = 100
/** Marks of copied text that nobody sees. */
const UNSEEN = /[\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufeff]/g
/** Words beside a number that say nothing else than that it is one. */
const LABEL =
  /^(?:手机号?码?|移动电话|联系电话|办公电话|座机|固话|电话|tel(?:ephone)?|phone|mob(?:ile)?|cell|[tm](?=[.:：]))?\s*[.:：]?\s*/iu
const SAME_ELSEWHERE = /[(（]?\s?(?:微信同号|同微信|微信|本人)\s?[)）]?\s?$/u
/** What is left behind a number that was copied from a sentence or a list. */
const MARKS_BEHIND = /[\s,，、;；。]/u
/** 13,800,138,000, as a spreadsheet shows a number. 801,802,803 is a list of extensions. */
const THOUSANDS = /^\d{1,2}(?:,\d{3}){2,4}(?:\.0+)?$/
const EXTENSION = /^(.*\d)\s*(?:转|分机|ext\.?|#)\s*\d{1,6}$/iu

/**
 * What a spreadsheet program made of the number: 13800001111.0, 1.3800001111E+10. Null when it kept too few digits to
 * restore it (5.71877E+11).
 */
function wholeNumber(text: string): string | null {
  const plain = /^(\d+)\.0+$/.exec(text)
  if (plain) return plain[1] ?? text
  const power = /^(\d)(?:\.(\d+))?E\+?(\d{1,2})$/i.exec(text)
  if (!power) return text
  const digits = `${power[1]}${power[2] ?? ""}`
  return digits.length === Number(power[3]) + 1 ? digits : null
}

/** Whether a number is read by China's rules: the office is there, and the number names no other country. */
const isDomesticChinese = (text: string): boolean => isInChina() && !/^[(（]?(?:\+|00)(?! ?\(?86) ?\(?[1-9]/.test(text)

/** A number in E.164 form. It need only have a possible length, because new and reserved ranges are in no table. */
function internationalNumber(written: string): NormalisedPhone {
  const { country } = officeProfile()
  const options = { defaultCountry: isSupportedCountry(country) ? country : undefined, extract: false }
  const text = written.replace(/\s/g, " ").replace(/^[(（]\+/, "+(")
  // Lists from abroad write 00 for +, whatever the office itself dials.
  const number = [text, text.replace(/^00/, "+")]
    .map((form) => parsePhoneNumberFromString(form, options))
    .find((parsed) => parsed?.isPossible())
  if (/\d\s?[、,，;；|]\s?[+(]?\d/.test(text)) return { problem: "phone_several" }
  if (number) return number.ext ? { problem: "phone_extension" } : { phone: number.number }
  const fault = validatePhoneNumberLength(text, options)
  if (fault === "TOO_LONG") return { problem: "phone_long" }
  return { problem: fault === "TOO_SHORT" || fault === "INVALID_LENGTH" ? "phone_short" : "phone_letters" }
}

/**
 * Whether a stored number is in no known range of its country, as when a digit is missing or it was read in the wrong country. Local
 * numbers and extensions, which have no area code, cannot be checked.
 */
export function isDoubtfulPhone(phone: string): boolean {
  if (!/^(?:\+\d+|\d{9,})$/.test(phone)) return false
  return !parsePhoneNumberFromString(phone, "CN")?.isValid()
}

/** Whether a stored number may be a mobile one. Some countries' numbers do not show it. */
export const mayBeMobile = (phone: string): boolean =>
  phone.startsWith("+") ? parsePhoneNumberFromString(phone)?.getType() !== "FIXED_LINE" : /^1[3-9]\d{9}$/.test(phone)

/**
 * A phone number as it is stored: in E.164 form (+447700900123), with national numbers read in the office's country. An office in
 * China stores Chinese numbers as national digits: 11 that begin with 1, or 7–12 for a landline. Accepts full-width digits,
 * spaces, dashes and brackets. An empty cell gives "". A wrong number of digits is returned as a problem, never corrected.
 */
export function normalisePhone(raw: string | number | null | undefined): NormalisedPhone {
  if (String(raw ?? "").length > LONGEST) return { problem: "phone_long" }
  const labelled = singleGaps(normaliseDigits(String(raw ?? "")))
    .replace(UNSEEN, "")
    .replace(/＋/g, "+")
    .trim()
    .replace(/^['’]/, "")
    .replace(LABEL, "")
    .replace(SAME_ELSEWHERE, "")
  const bare = withoutEnd(labelled, MARKS_BEHIND)
  const written = THOUSANDS.test(bare) ? bare.replaceAll(",", "") : bare
  if (written === "") return { phone: "" }
  const isChinese = isDomesticChinese(written)
  if (isChinese && /\d\s?[/／、,，;；|\n]+\s?\+?\d|\d{7}\s\+?\d{7}/u.test(written)) return { problem: "phone_several" }
  const text = wholeNumber(written)
  if (text === null) return { problem: "phone_digits_lost" }
  if (EXTENSION.test(text)) return { problem: "phone_extension" }
  if (!isChinese) return internationalNumber(text)
  const digits = text
    .replace(/[\s\u3000\-－—–_.()（）]/gu, "")
    .replace(/^(\+|00)86(?=\d{7})/, "")
    .replace(/^86(?=1\d{10}$)/, "")
  if (!/^\d+$/.test(digits)) return { problem: "phone_letters" }
  if (digits.length < 7) return { problem: "phone_short" }
  if (digits.length > 12) return { problem: "phone_long" }
  if (digits.startsWith("1") && digits.length >= 9) {
    if (digits.length === 11) return { phone: digits }
    return { problem: digits.length < 11 ? "phone_short" : "phone_long" }
  }
  if (digits.length === 11 && !digits.startsWith("0")) return { problem: "phone_not_mobile" }
  return { phone: digits }
}
