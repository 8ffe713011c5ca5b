import type { Locale } from "./locale"

/** Money is counted in whole fen. The most that one amount may be fits a 32-bit column: twenty million yuan. */
export const MOST_FEN = 2_000_000_000

const AMOUNT = /^(-?)(\d{1,3}(?:,\d{3})+|\d+)?(?:\.(\d{1,2})0*)?$/

/** An amount in yuan as people type it: "1,200.5", "￥８０元". Null for anything else, also for parts of a fen. */
export function fenOf(typed: string): number | null {
  const plain = typed
    .normalize("NFKC")
    .trim()
    .replace(/^(-?) ?¥ ?| ?元整?$/g, "$1")
  const [, sign, yuan, cents] = AMOUNT.exec(plain) ?? []
  if (yuan === undefined && cents === undefined) return null
  const fen = Number((yuan ?? "").replaceAll(",", "")) * 100 + Number((cents ?? "").padEnd(2, "0"))
  if (fen > MOST_FEN) return null
  return sign && fen > 0 ? -fen : fen
}

/** "1,200.50", or "1,200" for whole yuan unless `withFen`. The unit is in the message around it. */
export const yuanText = (fen: number, locale: Locale, { withFen = false } = {}): string =>
  (fen / 100).toLocaleString(locale, { minimumFractionDigits: withFen || fen % 100 !== 0 ? 2 : 0 })

/** Shares in proportion to the weights, which add up to exactly the amount. Spare fen go to the largest remainders. */
export function sharesOf(fen: number, weights: readonly number[]): number[] {
  if (fen < 0) return sharesOf(-fen, weights).map((share) => 0 - share)
  const whole = weights.reduce((sum, weight) => sum + weight, 0)
  const exact = weights.map((weight) => (whole > 0 ? (fen * weight) / whole : fen / weights.length))
  const spare = exact.reduce((left, share) => left - Math.floor(share), fen)
  const byRemainder = exact.map((share, at) => ({ at, rest: share % 1 })).sort((a, b) => b.rest - a.rest)
  const lucky = new Set(byRemainder.slice(0, spare).map(({ at }) => at))
  return exact.map((share, at) => Math.floor(share) + (lucky.has(at) ? 1 : 0))
}
