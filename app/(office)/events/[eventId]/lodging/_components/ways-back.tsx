"use client"

import { createContext, type Dispatch, type ReactNode, type SetStateAction, useContext, useState } from "react"
import type { WayBack } from "@/lib/logistics/lodging/schema/inputs"

type Stack = readonly WayBack[]

const Context = createContext<readonly [Stack, Dispatch<SetStateAction<Stack>>]>([[], () => undefined])

/** What takes back the user's changes of rooms, the latest last. It lasts while they stay on the pages of lodging. */
export const useWaysBack = () => useContext(Context)

export function WaysBack({ children }: { children: ReactNode }) {
  return <Context value={useState<Stack>([])}>{children}</Context>
}
