import { singleGaps, withoutEnd } from "@/lib/kernel/gaps"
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
  /^(?:手机号?码?|移动电话|联系电话|办公电话|座机|固话|电话|tel|phone|mobile|[tm](?=[.:：]))?\s*[.:：]?\s*/iu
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

/**
 * The digits of a phone number. Accepts full-width digits, numbers, spaces, dashes, brackets and +86. Mobile numbers
 * have 11 digits and begin with 1; landline numbers have 7–12 digits including the area code. An empty cell gives "". A
 * wrong number of digits is returned as a problem, never corrected.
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
  if (/\d\s?[/／、,，;；|\n]+\s?\+?\d|\d{7}\s\+?\d{7}/u.test(written)) return { problem: "phone_several" }
  const text = wholeNumber(written)
  if (text === null) return { problem: "phone_digits_lost" }
  if (EXTENSION.test(text)) return { problem: "phone_extension" }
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
