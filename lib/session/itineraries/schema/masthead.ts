import type { Branding } from "@/lib/core/branding/schema"

/** What stands at the head and the foot of a link page. Without `event` the page is the organisation's. */
export type Masthead = {
  readonly branding: Branding
  readonly event: {
    readonly title: string
    readonly startsOn: string
    readonly endsOn: string
    /** From the published plan; "" before that. */
    readonly venue: string
  } | null
  /** A contact that was entered in the form of a meeting or of the office is for attendees. Strangers see it once the branding is saved. */
  readonly isContactPublic: boolean
}
