"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { useAssembly } from "@/components/core/events/assembly"
import { Badge } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import type { OrderedPerson } from "@/lib/core/people/queries/name-order"
import { SortAsDialog } from "./sort-as-dialog"
import type { SetSortAs } from "./stated"

/** The list in its current order with numbers. Each line links to the explanation of its position. */
export function OrderList({
  eventId,
  people,
  from,
  previous,
  mayEdit,
  address,
  setSortAs,
}: {
  eventId: string
  people: readonly OrderedPerson[]
  /** The number of people before this page, and the last of them. */
  from: number
  previous: Pick<OrderedPerson, "id"> | null
  mayEdit: boolean
  /** The page's URL with its other choices, to which a pair is added. */
  address: string
  setSortAs: SetSortAs
}) {
  const t = useTranslations("names.page")
  const assembly = useAssembly()
  const [asking, setAsking] = useState<OrderedPerson | null>(null)
  return (
    <>
      <List
        fixed
        label={t("list")}
        columns={[
          { title: t("number"), className: "text-ink-2 tabular-nums sm:w-14" },
          t("name"),
          { title: t("group", { assembly }), className: "text-ink-2" },
          { title: t("why"), actions: true, className: "ml-auto whitespace-nowrap text-right" },
        ]}
        rows={people.map((person, index) => {
          const before = index === 0 ? previous : people[index - 1]
          return {
            key: person.id,
            cells: [
              String(from + index + 1),
              <div key="name">
                <span className="font-medium text-[15px]">{person.listedName}</span>
                <span className="ml-2 inline-flex flex-wrap gap-1 align-middle">
                  {person.spelling ? <Badge tone="blue">{t("by", { spelling: person.spelling })}</Badge> : null}
                  {person.unknown ? (
                    <Badge tone="amber" mark>
                      {t("unknown", { characters: person.unknown })}
                    </Badge>
                  ) : null}
                  {person.addedLater ? (
                    <Badge tone="amber" mark>
                      {t("later")}
                    </Badge>
                  ) : null}
                </span>
              </div>,
              person.groupShortName || person.groupName,
              <div key="buttons">
                {before ? (
                  <Link
                    href={`${address}a=${before.id}&b=${person.id}`}
                    aria-label={t("whyOf", { name: person.listedName })}
                    className="text-[14px] text-blue no-underline hover:underline"
                  >
                    {t("why")}
                  </Link>
                ) : null}
                {mayEdit ? (
                  <Button
                    size="sm"
                    tone="quiet"
                    className="ml-2"
                    aria-label={t("sortAsOf", { name: person.listedName })}
                    onClick={() => setAsking(person)}
                  >
                    {t("sortAs")}
                  </Button>
                ) : null}
              </div>,
            ],
          }
        })}
      />
      {asking ? (
        <SortAsDialog eventId={eventId} person={asking} save={setSortAs} onClose={() => setAsking(null)} />
      ) : null}
    </>
  )
}
