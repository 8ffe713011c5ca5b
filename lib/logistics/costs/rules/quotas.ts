import type { Quota, QuotaParts } from "../schema"

const central = (meetingClass: number, lodging: number, meals: number, other: number): Quota => ({
  meetingClass,
  validFrom: "",
  lodgingFen: lodging * 100,
  mealsFen: meals * 100,
  otherFen: other * 100,
  mostPeople: null,
  mostDays: meetingClass === 1 ? null : 2,
})

/** Those of the central organs (财行〔2016〕214号). They hold until the office enters its own. */
export const SHIPPED_QUOTAS: readonly Quota[] = [
  central(1, 500, 150, 110),
  central(2, 400, 150, 100),
  central(3, 340, 130, 80),
  central(4, 340, 130, 80),
]

/** Of settings that hold from a day on, the one in force on `day`. */
export const inForceOn = <Dated extends { readonly validFrom: string }>(
  all: readonly Dated[],
  day: string,
): Dated | undefined =>
  all.filter(({ validFrom }) => validFrom <= day).sort((a, b) => b.validFrom.localeCompare(a.validFrom))[0]

/** The quota of a meeting that begins on `day`. Null for the class without one. */
export const quotaOn = (entered: readonly Quota[], meetingClass: number, day: string): Quota | null =>
  inForceOn(
    [...entered, ...SHIPPED_QUOTAS].filter((quota) => quota.meetingClass === meetingClass),
    day,
  ) ?? null

/** 综合定额: fen for a person and a day. */
export const dailyFen = ({ lodgingFen, mealsFen, otherFen }: QuotaParts): number => lodgingFen + mealsFen + otherFen
