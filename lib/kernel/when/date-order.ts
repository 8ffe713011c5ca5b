import { officeProfile } from "../office-profile"

const MONTH_FIRST = new Set(["US", "AS", "FM", "GU", "MH", "MP", "PH", "PR", "PW", "UM", "VI"])
/** These countries begin with the year. Canada uses all three orders. */
const YEAR_FIRST = new Set(["CN", "BT", "CA", "HU", "IR", "JP", "KP", "KR", "LT", "MN", "TW"])

/** What the first number of 3/5/2027 means in the office's country. Null where custom does not decide it. */
export function leadingDatePart(): "month" | "date" | null {
  const { country } = officeProfile()
  return YEAR_FIRST.has(country) ? null : MONTH_FIRST.has(country) ? "month" : "date"
}

/** A text that begins with an ISO day, with that day in the country's order: 27/03/2027, 03/27/2027 or 2027-03-27. */
export function inCountryOrder(text: string): string {
  const first = leadingDatePart()
  return first ? text.replace(/^(\d{4})-(\d\d)-(\d\d)/, first === "month" ? "$2/$3/$1" : "$3/$2/$1") : text
}
