import type { Say } from "next-intl"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import type { PaperGap } from "@/lib/kernel/official/gaps"
import type { CostAccount, CostFigures, CostLine } from "../schema"
import type { OpenRegister } from "./days"
import { uncheckedOf } from "./sums"

type Wording = { readonly t: Say<"costs">; readonly locale: Locale }
type Costs = {
  readonly account: CostAccount
  readonly present: { readonly settlement: CostFigures }
  readonly openRegisters: readonly OpenRegister[]
}

/** The page on which an estimated line of each kind gets its real figure. */
const MENDED_AT = [
  ["nights", "lodging/bill"],
  ["unbooked", "lodging/bill"],
  ["meals", "meals"],
  ["item", "costs#items"],
  ["subsidy", "costs#subsidies"],
] as const

/** What a settlement, signed or not, has only as an estimate. Deputies are counted, and not named. */
function estimatesOf(eventId: string, { lines, daysEstimated }: CostFigures, { t, locale }: Wording): PaperGap[] {
  const ofLines = MENDED_AT.flatMap(([kind, page]): PaperGap[] => {
    const titles = lines.filter((line) => line.estimated && line.kind === kind).map(({ title }) => title)
    const sentence = t(`estimates.${kind}`, { names: listed(titles, locale), count: titles.length })
    return titles.length > 0 ? [{ sentence, href: `/events/${eventId}/${page}` }] : []
  })
  return [...(daysEstimated ? [{ sentence: t("estimates.days"), href: `/events/${eventId}/costs` }] : []), ...ofLines]
}

/** The deputies who get no subsidy for a day without a check-in. */
export const unpaidGaps = (eventId: string, lines: readonly CostLine[], t: Say<"costs">): PaperGap[] =>
  uncheckedOf(lines, "subsidy").map(({ quantity: count }) => ({
    sentence: t("unchecked.subsidy", { count }),
    href: `/events/${eventId}/costs#subsidies`,
  }))

/** Who was expected and has neither a check-in nor leave, by delegation. */
function uncheckedGaps(eventId: string, lines: readonly CostLine[], { t, locale }: Wording): PaperGap[] {
  const groups = uncheckedOf(lines, "other")
  const count = groups.reduce((sum, { quantity }) => sum + quantity, 0)
  const names = groups.map(({ title, quantity }) =>
    t("unchecked.group", { name: title || t("subsidies.noGroup"), count: quantity }),
  )
  const sentence = t("unchecked.people", { count, names: listed(names, locale) })
  return count > 0 ? [{ sentence, href: `/events/${eventId}/attendance` }] : []
}

/** Meals and subsidies that count as nothing for want of a price. */
function priceGaps(
  eventId: string,
  account: CostAccount,
  lines: readonly CostLine[],
  { t, locale }: Wording,
): PaperGap[] {
  const unpriced = lines.filter(({ kind, fen }) => kind === "meals" && fen === 0).map(({ title }) => title)
  const lacksRate = account.subsidyFen === 0 && lines.some(({ kind }) => kind === "subsidy")
  return [
    ...(unpriced.length > 0
      ? [{ sentence: t("gaps.unpriced", { names: listed(unpriced, locale) }), href: `/events/${eventId}/meals` }]
      : []),
    ...(lacksRate ? [{ sentence: t("gaps.noRate"), href: `/events/${eventId}/costs` }] : []),
  ]
}

/** What has to be mended, or accepted, before the settlement is signed. */
export function settlementGaps(
  eventId: string,
  { account, present, openRegisters }: Costs,
  wording: Wording,
): PaperGap[] {
  const { t } = wording
  const { lines } = present.settlement
  return [
    ...openRegisters.map(({ meetingId, title }) => ({
      sentence: t("gaps.notClosed", { title }),
      href: `/events/${eventId}/attendance/${meetingId}`,
    })),
    ...uncheckedGaps(eventId, lines, wording),
    ...unpaidGaps(eventId, lines, t),
    ...estimatesOf(eventId, present.settlement, wording),
    ...priceGaps(eventId, account, lines, wording),
  ]
}

/** What a settlement was signed over. Its tables mark each estimate, so one sentence stands for them all. */
export function acceptedSentences(
  eventId: string,
  account: CostAccount,
  signed: CostFigures,
  wording: Wording,
): string[] {
  const { t } = wording
  const unchecked = uncheckedGaps(eventId, signed.lines, wording)
  const gaps = [
    // The unpaid are among these people, and the list of subsidies counts them.
    ...(unchecked.length > 0 ? unchecked : unpaidGaps(eventId, signed.lines, t)),
    ...priceGaps(eventId, account, signed.lines, wording),
  ]
  const hasEstimates = estimatesOf(eventId, signed, wording).length > 0
  return [...(hasEstimates ? [t("estimates.signed")] : []), ...gaps.map(({ sentence }) => sentence)]
}
