import type { ReactNode } from "react"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { CONTROL } from "@/components/ui/link-fields"
import { searchKeyOf } from "@/lib/core/names/rules/search-key"

/** So many names are taken in at a glance. */
const FEW = 10

type Props = { count: number; words: Pick<OwnWords, "t">; children: ReactNode }

/**
 * A long choice of people, under a field that finds them by name, initials, pinyin, unit or post. Its ticks and options carry search
 * keys. The page's script shows the field and does the finding.
 */
export function PeopleFilter({ count, words: { t }, children }: Props): ReactNode {
  if (count <= FEW) return children
  return (
    <div data-people>
      <input
        hidden
        type="search"
        autoComplete="off"
        aria-label={t("findPeople")}
        placeholder={t("findPeople")}
        data-nobody={t("nobodyFound")}
        className={`${CONTROL} mb-2`}
      />
      <p aria-live="polite" className="m-0 text-ink-2" />
      {children}
    </div>
  )
}

/** The options of a `Choice` inside a `PeopleFilter`. */
export const peopleOptions = (people: readonly { id: string; name: string }[]): ReactNode =>
  people.map(({ id, name }) => (
    <option key={id} value={id} data-key={searchKeyOf(name)}>
      {name}
    </option>
  ))
