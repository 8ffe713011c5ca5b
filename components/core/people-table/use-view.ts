import { useFilterForm } from "@/components/ui/use-filter-form"
import { type RosterView, rosterView, viewQuery } from "@/lib/core/people/schema/roster-view"

/** The filter of the list of people, which stands in the URL. */
export function useView(base: string, view: RosterView) {
  const addressOf = (part: Partial<RosterView>): string => {
    const query = viewQuery({ ...view, page: 1, ...part })
    return query === "" ? base : `${base}?${query}`
  }
  const filter = useFilterForm(addressOf({}), (values) => {
    const { search, category, groupId, need, grouped } = rosterView.parse(values)
    return addressOf({ search, category, groupId, need, grouped })
  })
  return { ...filter, addressOf }
}
