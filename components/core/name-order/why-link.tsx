"use client"

import { useParams } from "next/navigation"
import { useTranslations } from "next-intl"
import { Link } from "@/components/ui/link"

/** Links the reason of a seat to the explanation of the order of names. */
export function WhyLink({ person }: { person: { id: string; groupId: string | null } }) {
  const t = useTranslations("names.page")
  const { eventId } = useParams<{ eventId: string }>()
  const query = new URLSearchParams({ ...(person.groupId ? { group: person.groupId } : {}), b: person.id })
  return (
    <Link href={`/events/${eventId}/people/order?${query}`} className="ml-2 whitespace-nowrap text-[14px] text-blue">
      {t("whySteps")}
    </Link>
  )
}
