import type { ReactNode } from "react"
import { Link } from "@/components/ui/link"
import type { ExportedList } from "@/lib/core/directory/queries/export"
import type { DirectoryView } from "@/lib/core/directory/schema/inputs"

export type SearchParams = Promise<Record<string, string | string[] | undefined>>

/** An address with those parameters that have a value. */
export function addressWith(path: string, parameters: Readonly<Record<string, string>>): string {
  const search = new URLSearchParams(Object.entries(parameters).filter(([, value]) => value !== "")).toString()
  return search === "" ? path : `${path}?${search}`
}

export const unitAddress = (unit: string): string => addressWith("/directory/units/one", { unit })

/** Where the server exports all rows of a list that pass the filter of `view`. */
export const exportAddress = (list: ExportedList, { page: _, ...view }: DirectoryView): string =>
  addressWith("/directory/export", { list, ...view })

export const NameLink = ({ href, children }: { href: string; children: ReactNode }) => (
  <Link href={href} className="inline-block min-h-6 font-medium text-blue">
    {children}
  </Link>
)

export const PersonLink = ({ person }: { person: { personId: string; name: string } }) => (
  <NameLink href={`/directory/people/${person.personId}`}>{person.name}</NameLink>
)
