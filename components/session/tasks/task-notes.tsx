"use client"

import { createContext, type ReactNode, useContext } from "react"

/** What a page adds to a task: `note` stands below its words, and `step` beside its buttons. `isOwn`: the reader owns it. */
export type TaskNote = { note?: ReactNode; step?: ReactNode; isOwn?: boolean }
type Notes = Readonly<Record<string, TaskNote>>

const NotesContext = createContext<Notes>({})

/** `notes`: by the id of the task, for the lists inside. */
export function TaskNotes({ notes, children }: { notes: Notes; children: ReactNode }): ReactNode {
  return <NotesContext value={notes}>{children}</NotesContext>
}

export const useTaskNote = (taskId: string): TaskNote => useContext(NotesContext)[taskId] ?? {}
