import type { Editing } from "@/lib/kernel/editing"
import type { Outcome } from "@/lib/kernel/outcome"
import type { PasteReading } from "@/lib/workflows/placeholders/rules/paste/read-paste"
import type { Proposal } from "@/lib/workflows/placeholders/schema/paste"
import type { ChangesInput, CheckInInput, PasteInput, TypedInput } from "@/lib/workflows/unit-table/schema"

type Action<Input, Value> = (input: Input, editing?: Editing) => Promise<Outcome<Value>>

export type TableActions = {
  readonly change: Action<ChangesInput, null>
  readonly checkIn: Action<CheckInInput, null>
  readonly readPaste: Action<PasteInput, PasteReading>
  readonly readForm: Action<{ eventId: string; file: File }, string>
  readonly readName: Action<TypedInput, Omit<Proposal, "line">>
  readonly link: Action<{ eventId: string; participationId: string }, { path: string }>
  readonly noticeText: Action<{ round: string; participationId: string }, string>
}
