"use server"

import { refresh } from "next/cache"
import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { encodedPreview } from "@/lib/core/guest-list/queries/import-preview"
import { answerCellsInput, GUEST_LIST_LIMITS } from "@/lib/core/guest-list/schema"
import { createWithParty, setAnswerCells } from "@/lib/core/guest-list/store/edit"
import { importAnswers } from "@/lib/core/imports/schema/preview"
import { bulkPatch, groupInput, participantInput, participantPatch } from "@/lib/core/people/schema"
import { copyParticipants } from "@/lib/core/people/store/copy"
import { bulkUpdate, updateParticipant } from "@/lib/core/people/store/edit"
import { createGroup, deleteGroup, orderGroups, updateGroup } from "@/lib/core/people/store/groups"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import { revealPhone } from "@/lib/core/people/store/reveal"
import { formAction, timedAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { clock } from "@/lib/platform/clock"
import { importUpload } from "@/lib/platform/upload"
import { importPeople } from "@/lib/workflows/editing/store/aside"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"

const inEvent = z.object({ eventId: idInput })
const ids = z.array(idInput).min(1).max(20_000)
const upload = inEvent.extend({ file: z.instanceof(File), answers: importAnswers.default({}) })

const preview = runAside("lib/core/guest-list/queries/import-preview", { encodedPreview })
const confirm = runAside("lib/workflows/editing/store/aside", { importPeople }, { writes: true })

/** Reads no stored data: checks the file sent with the request. */
export const previewImportAction = formAction("people.import_preview", upload, (actor, input) =>
  importUpload(input.file, (file) => preview(actor, { ...input, file })),
)
export const confirmImportAction = formAction(
  "people.import",
  upload.extend({ digest: z.string().length(64) }),
  (actor, input) => importUpload(input.file, (file) => confirm(actor, { ...input, file })),
  () => refresh(),
)

export const createParticipantAction = formAction(
  "people.create",
  participantInput.extend({ eventId: idInput, comesWith: z.string().trim().max(GUEST_LIST_LIMITS.text).optional() }),
  (actor, input) => editPlan(createWithParty)(actor, input, clock.now()),
  () => refresh(),
)
const keptCell = z.object({ heading: z.string().min(1).max(1000), text: z.string().trim().max(10_000) })
const update = inEvent.extend({
  id: idInput,
  patch: participantPatch,
  keptColumns: z.array(keptCell).max(200).optional(),
})
export const updateParticipantAction = formAction("people.update", update, editPlan(updateParticipant), () => refresh())
/** An edited cell. The list shows the returned value and is not loaded again. */
export const editCellAction = formAction("people.update", update, editPlan(updateParticipant))
export const setAnswersAction = timedAction("people.answer", answerCellsInput, editPlan(setAnswerCells), () =>
  refresh(),
)
/** The whole number of a masked phone. Recorded. */
export const revealPhoneAction = formAction("people.reveal", inEvent.extend({ id: idInput }), (actor, input) =>
  revealPhone(actor, input, clock.now()),
)
export const bulkUpdateAction = formAction(
  "people.bulk_update",
  inEvent.extend({ ids, patch: bulkPatch }),
  editPlan(bulkUpdate),
  () => refresh(),
)
export const deleteParticipantsAction = formAction(
  "people.delete",
  inEvent.extend({ ids }),
  editPlan(deleteParticipants),
  () => refresh(),
)
export const copyParticipantsAction = formAction(
  "people.copy",
  inEvent.extend({ fromEventId: idInput, ids }),
  editPlan(copyParticipants),
  () => refresh(),
)

const group = groupInput.extend({ eventId: idInput })
export const createGroupAction = formAction("group.create", group, editPlan(createGroup), () => refresh())
export const updateGroupAction = formAction("group.update", group.extend({ id: idInput }), editPlan(updateGroup), () =>
  refresh(),
)
export const orderGroupsAction = formAction("group.order", inEvent.extend({ ids }), editPlan(orderGroups), () =>
  refresh(),
)
export const deleteGroupAction = formAction(
  "group.delete",
  inEvent.extend({ id: idInput }),
  editPlan(deleteGroup),
  () => refresh(),
)
