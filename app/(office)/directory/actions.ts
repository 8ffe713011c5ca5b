"use server"

import { refresh } from "next/cache"
import { z } from "zod"
import { encodedMembersPreview } from "@/lib/core/directory/queries/import-members"
import {
  addMembersAsk,
  addPersonAsk,
  archiveBodyAsk,
  bodySettingsAsk,
  createBodyAsk,
  endMemberAsk,
  linkHolder,
  mergeAsk,
  oneBodyAsk,
  oneMemberAsk,
  oneUnitAsk,
  replaceMemberAsk,
  splitAsk,
  unitAsk,
  updateBodyAsk,
  updateMemberAsk,
  updatePersonAsk,
} from "@/lib/core/directory/schema/asks"
import { archiveBody, createBody, deleteBody, saveBodySettings, updateBody } from "@/lib/core/directory/store/bodies"
import { importMembers } from "@/lib/core/directory/store/import-members"
import { addMembers, endMember, removeMember, replaceMember, updateMember } from "@/lib/core/directory/store/members"
import { mergePersons, splitPersons } from "@/lib/core/directory/store/merge"
import { addPerson, updatePerson } from "@/lib/core/directory/store/people"
import { issueLinksToMembers, issueStandingLink, revokeStandingLink } from "@/lib/core/directory/store/standing-links"
import { deleteUnit, saveUnit } from "@/lib/core/directory/store/units"
import { bodyRulesAsk } from "@/lib/day/absence-rules/schema/asks"
import { saveBodyRules } from "@/lib/day/absence-rules/store/decide"
import { importChoices } from "@/lib/kernel/sheets/import"
import { timedAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { eraseUnlisted } from "@/lib/workflows/privacy/store/erase"

export const createBodyAction = timedAction("directory.body_create", createBodyAsk, createBody)
export const updateBodyAction = timedAction("directory.body_update", updateBodyAsk, updateBody, refresh)
export const bodySettingsAction = timedAction("directory.body_settings", bodySettingsAsk, saveBodySettings, refresh)
export const bodyRulesAction = timedAction("directory.body_rules", bodyRulesAsk, saveBodyRules, refresh)
export const archiveBodyAction = timedAction("directory.body_archive", archiveBodyAsk, archiveBody, refresh)
export const deleteBodyAction = timedAction("directory.body_delete", oneBodyAsk, deleteBody)

export const addMembersAction = timedAction("directory.member_add", addMembersAsk, addMembers, refresh)
export const updateMemberAction = timedAction("directory.member_update", updateMemberAsk, updateMember, refresh)
export const endMemberAction = timedAction("directory.member_end", endMemberAsk, endMember, refresh)
export const replaceMemberAction = timedAction("directory.member_replace", replaceMemberAsk, replaceMember, refresh)
export const deleteMembershipAction = timedAction("directory.member_remove", oneMemberAsk, removeMember, refresh)

const upload = addMembersAsk
  .pick({ bodyId: true, fromDay: true })
  .extend({ file: z.instanceof(File), choices: importChoices.nullable() })
const preview = runAside("lib/core/directory/queries/import-members", { encodedMembersPreview })
const confirm = runAside("lib/core/directory/store/import-members", { importMembers }, { writes: true })
const bytesOf = async (file: File) => ({
  name: file.name.slice(0, 200),
  bytes: new Uint8Array(await file.arrayBuffer()),
})

export const previewMembersAction = timedAction("directory.member_preview", upload, async (actor, ask, now) =>
  preview(actor, { ...ask, file: await bytesOf(ask.file) }, now),
)
export const importMembersAction = timedAction(
  "directory.member_import",
  upload.extend({ digest: z.string().length(64) }),
  async (actor, ask, now) => confirm(actor, { ...ask, file: await bytesOf(ask.file) }, now),
)

export const addPersonAction = timedAction("directory.person_add", addPersonAsk, addPerson, refresh)
export const updatePersonAction = timedAction("directory.person_update", updatePersonAsk, updatePerson, refresh)
export const mergeAction = timedAction("directory.merge", mergeAsk, mergePersons, refresh)
export const splitAction = timedAction("directory.split", splitAsk, splitPersons, refresh)

export const saveUnitAction = timedAction("directory.unit_save", unitAsk, saveUnit)
export const deleteUnitAction = timedAction("directory.unit_delete", oneUnitAsk, deleteUnit)

const holder = z.object({ holder: linkHolder })
export const issueStandingLinkAction = timedAction(
  "directory.link_issue",
  holder,
  (actor, ask, now) => issueStandingLink(actor, ask.holder, now),
  refresh,
)
export const revokeStandingLinkAction = timedAction(
  "directory.link_revoke",
  holder,
  (actor, ask, now) => revokeStandingLink(actor, ask.holder, now),
  refresh,
)
export const issueMemberLinksAction = timedAction("directory.link_issue", oneBodyAsk, issueLinksToMembers, refresh)

export const eraseUnlistedAction = timedAction("person.erase", updatePersonAsk.pick({ personId: true }), eraseUnlisted)
