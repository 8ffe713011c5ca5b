"use client"

import { createContext, type ReactNode, useContext } from "react"

export type UsualDays = { readonly startsOn: string; readonly endsOn: string }

const UsualDaysContext = createContext<UsualDays | null>(null)

/** Makes the date fields inside it read a day without a year as the one nearest to these days. */
export function UsualDaysProvider({ days, children }: { days: UsualDays; children: ReactNode }): ReactNode {
  return <UsualDaysContext value={days}>{children}</UsualDaysContext>
}

export const useUsualDays = (): UsualDays | null => useContext(UsualDaysContext)
