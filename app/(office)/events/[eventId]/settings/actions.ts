"use server"

import { refresh } from "next/cache"
import { z } from "zod"
import {
  memberInput,
  oneEventInput,
  removeMemberInput,
  restrictInput,
  updateEventInput,
  updateRulesInput,
  updateSettingsInput,
} from "@/lib/core/events/schema"
import { putMember, removeMember } from "@/lib/core/events/store/members"
import { deleteEvent, setArchived } from "@/lib/core/events/store/remove"
import { restrictEvent } from "@/lib/core/events/store/restrict"
import { updateEvent, updateRules, updateSettings } from "@/lib/core/events/store/update"
import { formAction } from "@/lib/platform/action"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"

export const updateEventAction = formAction(
  "event.update",
  updateEventInput,
  editPlan((actor, input) => updateEvent(actor, input.eventId, input.details)),
  refresh,
)

export const updateSettingsAction = formAction(
  "event.settings",
  updateSettingsInput,
  editPlan((actor, input) => updateSettings(actor, input.eventId, input.settings)),
  refresh,
)

export const updateRulesAction = formAction(
  "event.rules",
  updateRulesInput,
  editPlan((actor, input) => updateRules(actor, input.eventId, input.rules)),
  refresh,
)

export const restrictEventAction = formAction("event.restrict", restrictInput, restrictEvent, refresh)
export const putMemberAction = formAction("event.member_put", memberInput, putMember, refresh)
export const removeMemberAction = formAction("event.member_remove", removeMemberInput, removeMember, refresh)

export const archiveEventAction = formAction(
  "event.archive",
  oneEventInput.extend({ archived: z.boolean() }),
  (actor, input) => setArchived(actor, input.eventId, input.archived),
  refresh,
)

/** Does not refresh: the page of the deleted event no longer exists, so the caller navigates away. */
export const deleteEventAction = formAction("event.delete", oneEventInput, (actor, input) =>
  deleteEvent(actor, input.eventId),
)
