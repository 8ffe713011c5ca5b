"use client"

import { useState } from "react"
import { useAddressChoice } from "@/components/ui/use-address-choice"
import { SHOWS, type Show, type TaskFilter } from "./filter"

/** The filter of the task list; all but the typed words stand in the address. */
export function useTaskFilter(): [TaskFilter, (next: TaskFilter) => void] {
  const [show, setShow] = useAddressChoice<Show>("show", "open", SHOWS)
  const [ownerId, setOwner] = useAddressChoice<string>("owner", "")
  const [query, setQuery] = useState("")
  const choose = (next: TaskFilter) => {
    if (next.show !== show) setShow(next.show)
    if (next.ownerId !== ownerId) setOwner(next.ownerId)
    setQuery(next.query)
  }
  return [{ show, ownerId, query }, choose]
}
