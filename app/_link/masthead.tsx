import type { CSSProperties, ReactNode } from "react"
import { LinkedText } from "@/components/session/itinerary/linked-text"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { paletteOf } from "@/lib/core/branding/rules/palette"
import { logoPath } from "@/lib/core/branding/schema"
import { datesText } from "@/lib/core/events/rules/days"
import { OFFICE_ID } from "@/lib/core/events/schema"
import type { Locale } from "@/lib/kernel/locale"
import { loadMasthead } from "@/lib/session/itineraries/queries/masthead"
import type { Masthead } from "@/lib/session/itineraries/schema/masthead"

/** The masthead of the pages below a link: that of a personal link's event, else the organisation's. */
export async function loadMastheadBelow(home: string): Promise<Masthead> {
  const delegate = home.startsWith("/p/") ? await delegateByToken(home.slice("/p/".length), "entry") : null
  return loadMasthead(delegate?.eventId ?? OFFICE_ID)
}

/** The masthead of an event as strangers see it. */
export async function loadPublicMasthead(eventId: string): Promise<Masthead> {
  const masthead = await loadMasthead(eventId)
  if (masthead.isContactPublic) return masthead
  return { ...masthead, branding: { ...masthead.branding, contactName: "", contactPhone: "" } }
}

/** Overrides the style sheet's `brand` colours. */
export function brandColours({ branding }: Masthead): CSSProperties {
  const { fill, onFill, ink, tint } = paletteOf(branding.colour)
  const colours = { brand: fill, "on-brand": onFill, "brand-ink": ink, "brand-tint": tint }
  return Object.fromEntries(Object.entries(colours).map(([name, value]) => [`--color-${name}`, value]))
}

/** `isHeading`: the page has no other heading of the first level. */
type BandProps = { masthead: Masthead; locale: Locale; isHeading: boolean }

export function Band({ masthead: { branding, event }, locale, isHeading }: BandProps): ReactNode {
  const { logo, organisation } = branding
  const Title = isHeading ? "h1" : "strong"
  const title = event?.title ?? organisation
  return (
    <header className="link-band">
      {logo ? (
        // biome-ignore lint/performance/noImgElement: the page is written without the framework
        <img src={logoPath(logo.id)} alt={event ? organisation : ""} width={logo.width} height={logo.height} />
      ) : null}
      {title ? <Title>{title}</Title> : null}
      {event ? <p>{[datesText(event, locale), event.venue].filter(Boolean).join(" · ")}</p> : null}
    </header>
  )
}

export const Welcome = ({ masthead: { branding } }: { masthead: Masthead }): ReactNode =>
  branding.welcome ? (
    <p className="m-0 whitespace-pre-line break-words">
      <LinkedText text={branding.welcome} />
    </p>
  ) : null

export const telHref = (phone: string): string => `tel:${phone.replace(/[^\d+]/g, "")}`

export function Foot({ masthead: { branding } }: { masthead: Masthead }): ReactNode {
  const { organisation, address, contactName, contactPhone, contactEmail } = branding
  if (!address && !contactName && !contactPhone && !contactEmail) return null
  return (
    <footer className="link-foot">
      {address ? (
        <p className="whitespace-pre-line">
          <LinkedText text={address} />
        </p>
      ) : null}
      <p className="flex flex-wrap items-center gap-x-4">
        <span>{[organisation, contactName].filter(Boolean).join(" · ")}</span>
        {contactPhone ? <a href={telHref(contactPhone)}>{contactPhone}</a> : null}
        {contactEmail ? <a href={`mailto:${contactEmail}`}>{contactEmail}</a> : null}
      </p>
    </footer>
  )
}
