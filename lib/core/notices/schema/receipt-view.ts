import { z } from "zod"

/** Whom the list of recipients shows: who is to be contacted, whom nothing has reached, and so on. */
export const RECEIPT_LISTS = ["openOnly", "unreachedOnly", "askedOnly", "awayOnly", "attendsOnly", "all"] as const
export type ReceiptList = (typeof RECEIPT_LISTS)[number]

const text = z.string().max(100).catch("")

/** The view of a notice's recipients, as it stands in the page's URL. Invalid values are ignored. */
export const receiptView = z.object({
  /** The notice; "" = the published plan. */
  notice: z.string().max(64).catch(""),
  list: z.enum(RECEIPT_LISTS).catch("openOnly"),
  /** Group id, "-" = without a group. */
  group: text,
  /** Name or initials. */
  search: text,
  page: z.coerce.number().int().min(1).catch(1),
})
export type ReceiptView = z.output<typeof receiptView>

const USUAL = receiptView.parse({})

/** The view as a URL query with its question mark, without usual values. */
export function receiptQuery(view: ReceiptView): string {
  const asked = Object.entries(view).filter(([key, value]) => value !== USUAL[key as keyof ReceiptView])
  return asked.length === 0 ? "" : `?${new URLSearchParams(asked.map(([key, value]) => [key, String(value)]))}`
}
