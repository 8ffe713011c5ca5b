import type { CheckSet, MendPages } from "@/lib/findings/schema"
import type { Tables } from "@/lib/kernel/tables/table"
import type { StepArea } from "@/lib/undo-steps/schema"
import type { AfterRestore, Turn } from "@/lib/undo-steps/store/turn"
import type { NounArchive } from "./schema/archive"
import type { OfficeCalendar } from "./schema/calendar"
import type { OnChange } from "./schema/change"
import type { Coverage } from "./schema/coverage"
import type { Facts } from "./schema/facts"
import type { HandbookParts } from "./schema/handbook"
import type { MeetingLines } from "./schema/meeting-lines"
import type { MeetingStateAnswers } from "./schema/meeting-state"
import type { PersonLines } from "./schema/person-lines"
import type { PersonalCopy } from "./schema/personal-copy"
import type { NounSearch } from "./schema/search"
import type { Waiting } from "./schema/waiting"

/**
 * A module that needs the database. It is loaded when it is first asked for, so that the list of nouns stays light enough for
 * a command that only reads a file.
 */
type Later<Module> = () => Promise<Module>

/** Work that every server process repeats. A failure is logged as `<name>_failed`, and the next round tries again. */
export type Job = {
  readonly name: string
  readonly everySeconds: number
  readonly run: (now: Date) => Promise<unknown>
}

/** All that a noun adds to the parts that cut across. Those parts ask the list of nouns (list.ts) and name none of them. */
export type Noun = {
  /** Its folder in lib/, and in tests/. Its messages are the file of the same name in camel case. */
  readonly name: string

  /** Its tables. The event file, erasure, anonymising and next year's copy are derived from them (lib/kernel/tables/). */
  readonly tables?: Tables

  /** Its lines in a person's copy of their data, where what its tables declare is not enough. */
  readonly personalCopy?: Later<{ readonly personalCopy: PersonalCopy }>

  /** What waits for a user: the list on the first screen, and the counts in the menu. */
  readonly waiting?: Later<{ readonly waiting: Waiting }>

  /** What it has in the office's calendar beside meetings and bookings: on Today, and in the weekly list. */
  readonly calendar?: Later<{ readonly calendar: OfficeCalendar }>

  /** Its lines on the page of a meeting. */
  readonly meetingLines?: Later<MeetingLines>

  /** What the search in the menu finds of it. */
  readonly search?: Later<NounSearch>

  /** What it adds to the stream of findings. */
  readonly checks?: readonly CheckSet<never>[]

  /** What its checks, and those of later nouns, read of an event. */
  readonly facts?: Facts

  /** Where its checks stand in the settings, and among findings of equal gravity and time. Without it they come last. */
  readonly checkOrder?: number

  /** The pages on which findings are mended, where the name of one is not simply its path. */
  readonly mendPages?: MendPages

  /** Its answers to a late change. `passingRoles` (roles.ts) writes the usual one. */
  readonly onChange?: Later<{ readonly onChange: OnChange }>

  /** Takes the steps of an area back, and makes them again. */
  readonly undo?: { readonly area: StepArea; readonly load: Later<{ readonly turn: Turn }> }

  /** For rows of its tables that an undo has brought back with a person or a meeting. */
  readonly afterRestore?: Later<{ readonly afterRestore: AfterRestore }>

  /** What it has open when a meeting is closed, and what it does when the state of a meeting changes. */
  readonly meetingState?: Later<MeetingStateAnswers>

  /** What it has to say on a personal page. */
  readonly personLines?: Later<PersonLines>

  /** Its columns in the table of everybody against everything that they need. */
  readonly coverage?: Later<Coverage>

  /** Its chapters of an event's handbook. */
  readonly handbook?: Later<HandbookParts>

  /** Its papers for an event's archive, and which of them are missing. */
  readonly archive?: Later<NounArchive>

  readonly jobs?: Later<{ readonly jobs: readonly Job[] }>
}
