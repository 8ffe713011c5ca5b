"use client"

import { createContext, type ReactNode, useContext } from "react"
import type { Assembly } from "@/lib/core/events/rules/assembly"

const AssemblyContext = createContext<Assembly>("congress")

/** Tells the components on an event's pages whose meeting it is. */
export function AssemblyProvider({ assembly, children }: { assembly: Assembly; children: ReactNode }): ReactNode {
  return <AssemblyContext value={assembly}>{children}</AssemblyContext>
}

/** Whose meeting the open event is. Outside an event, the words are those of a congress. */
export const useAssembly = (): Assembly => useContext(AssemblyContext)
