import { Fragment } from "react"
import { Link } from "@/components/ui/link"

/** The number of links shown before "and n more". */
export const SHOWN = 4

export type Place = { what: "person" | "seat"; id: string; words: string }

/** People or seats, each linked to the seat map (`map`: its URL). */
export function PlaceLinks({ map, places, between }: { map: string; places: readonly Place[]; between: string }) {
  return places.slice(0, SHOWN).map(({ what, id, words }, index) => (
    <Fragment key={id}>
      {index > 0 ? between : null}
      <Link
        href={`${map}?${new URLSearchParams({ [what]: id })}`}
        className="inline-flex min-h-6 items-center text-current underline"
      >
        {words}
      </Link>
    </Fragment>
  ))
}
