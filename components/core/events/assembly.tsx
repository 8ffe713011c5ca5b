"use client"

import { createContext, type ReactNode, useContext } from "react"
import { type Assembly, usualEventType } from "@/lib/core/events/rules/assembly"

const AssemblyContext = createContext<Assembly | null>(null)

/** Tells the components on an event's pages whose meeting it is. */
export function AssemblyProvider({ assembly, children }: { assembly: Assembly; children: ReactNode }): ReactNode {
  return <AssemblyContext value={assembly}>{children}</AssemblyContext>
}

/** Whose meeting the open event is. Outside an event, the words are those of the organisation's usual events. */
export const useAssembly = (): Assembly => useContext(AssemblyContext) ?? usualEventType()
