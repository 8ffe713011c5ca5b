"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useState } from "react"
import { forgetTypedWork } from "@/components/ui/typed-work"
import { useAction } from "@/components/ui/use-action"
import type { Editing } from "@/lib/kernel/editing"
import { accept, type Outcome, type Refusal } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import type { FormStart } from "@/lib/workflows/small-meetings/queries/start"
import type { CorrectInput, MeetingForm } from "@/lib/workflows/small-meetings/schema"
import { createBookingAction, createSeriesAction } from "../../rooms/actions"
import { correctMeetingAction, holdMeetingAction } from "../actions"
import { useAnnouncedWords } from "../announced-words"
import type { ReviewDialogProps } from "./review-dialog"
import { useReview } from "./use-review"

type Given = {
  readonly form: MeetingForm
  readonly repeats: Required<Pick<CorrectInput, "rule" | "scope" | "choices">>
  /** Nobody is invited, so it only holds the room. */
  readonly isBooking: boolean
  readonly start: FormStart
  readonly corrects?: { readonly meetingId: string; readonly revision: number; readonly isOut: boolean }
  /** The pasted paragraph has words that the table of places must settle. */
  readonly opensTable: boolean
  readonly onSaved: () => void
  /** What refused the form may be news to its hints, such as a room that was just taken. */
  readonly onRefused: () => void
}

type Saving = {
  readonly submit: () => Promise<void>
  /** Forgets the refusal and the review, when the form is changed. */
  readonly reset: () => void
  readonly refusal: Refusal | null
  readonly busy: boolean
  readonly dialog: ReviewDialogProps | null
}

/** Saves the form. The edit of a meeting whose notice is out is reviewed first. */
export function useSaving({
  form,
  repeats,
  isBooking,
  start: { after, bookingId },
  corrects,
  opensTable,
  onSaved,
  onRefused,
}: Given): Saving {
  const t = useTranslations("smallMeetings.form")
  const router = useRouter()
  const announcedWords = useAnnouncedWords()
  const [isSaved, setSaved] = useState(false)
  const { meetingId = "", revision = 0 } = corrects ?? {}
  const reviewing = useReview({ ...form, ...repeats, showsQuestions: true, meetingId, revision })
  const { review, tasksTo } = reviewing
  const save = async (typed: MeetingForm, given?: Editing): Promise<Outcome<{ href: string; words: string }>> => {
    const values = { ...typed, ...repeats, showsQuestions: true }
    if (isBooking) {
      const fields = {
        ...pick(typed, ["title", "roomId", "day", "from", "to", "endDay", "note"]),
        confidential: typed.restricted,
      }
      const booked = await (repeats.rule ? createSeriesAction({ ...fields, ...repeats }) : createBookingAction(fields))
      return booked.ok ? accept({ href: `/rooms?view=day&day=${typed.day}`, words: t("booked") }) : booked
    }
    if (corrects) {
      const editing = given && { ...given, agreed: given.agreed ?? review?.agreed }
      const corrected = await correctMeetingAction({ ...values, meetingId, revision, tasksTo }, editing)
      return corrected.ok
        ? {
            ...corrected,
            value: {
              href: `/meetings/${corrected.value.toldAboutId ?? meetingId}`,
              words: announcedWords(corrected.value),
            },
          }
        : corrected
    }
    const made = await holdMeetingAction({ ...values, after, bookingId })
    const words = t(typed.assignsSeats === false || typed.roomId === "" ? "created" : "made")
    return made.ok ? accept({ href: `/meetings/${made.value.meetingId}${opensTable ? "/units" : ""}`, words }) : made
  }
  const saving = useAction(save, {
    quiet: true,
    done: ({ words }) => words,
    onDone: (saved) => {
      onSaved()
      forgetTypedWork(document.getElementById("meeting-form"))
      setSaved(true)
      router.push(saved.href)
      // Saving a booking reads no page again, so Back would show a calendar without it.
      if (isBooking) router.refresh()
    },
  })
  const confirm = async (): Promise<void> => {
    if ((await saving.run(form))?.ok !== false) return
    reviewing.close()
    onRefused()
  }
  const isSaving = saving.busy || isSaved
  return {
    async submit() {
      if (!corrects?.isOut) return confirm()
      saving.clear()
      if (!(await reviewing.open())) onRefused()
    },
    reset() {
      saving.clear()
      reviewing.close()
    },
    refusal: saving.refusal ?? reviewing.refusal,
    busy: isSaving || (reviewing.busy && !review),
    dialog: review && {
      review,
      busy: isSaving,
      onReader: reviewing.findReader,
      tasksTo,
      onHeir: reviewing.chooseHeir,
      onConfirm: confirm,
      onClose: reviewing.close,
    },
  }
}
