import { z } from "zod"
import type { DocumentHead } from "../schema"

/** The request for personal links to hand out: GET /api/events/<eventId>/documents/links?… */
export const linksInput = z.object({
  /** Those who got this notice; "" = those who got the published plan. */
  notice: z.string().max(64).default(""),
  /** Only people whom nothing has reached yet, or everybody. */
  who: z.enum(["unreached", "all"]).default("unreached"),
  format: z.enum(["pdf", "xlsx"]).default("pdf"),
})
export type LinksInput = z.output<typeof linksInput>

/** 专属链接: slips to cut apart, by delegation. */
export type LinksDocument = {
  head: DocumentHead
  event: string
  hint: string
  groups: readonly {
    title: string
    people: readonly {
      name: string
      /** Points. */
      nameSize: number
      duty: string
      /** The QR code of the link as SVG. */
      qr: string
    }[]
  }[]
}
