import { useList } from "@/components/ui/use-list"
import type { Several } from "@/lib/workflows/late-change/schema/lines"

/** The values of a message that names the first of several people. */
export function useSeveral(): (people: Several) => { count: number; names: string; more: string } {
  const list = useList()
  return ({ count, names }) => ({ count, names: list(names), more: count > names.length ? "yes" : "no" })
}
