"use server"

import { refresh } from "next/cache"
import { oneEventInput } from "@/lib/core/events/schema"
import {
  attachFileAsk,
  holdersAsk,
  materialStateAsk,
  newVersionAsk,
  ofVersionAsk,
  oneMaterialAsk,
  readingAsk,
  saveMaterialAsk,
  signMissingAsk,
} from "@/lib/day/materials/schema/asks"
import { signForMissing } from "@/lib/day/materials/store/copies"
import { endAllReading, removeMaterial, saveMaterial, setReading } from "@/lib/day/materials/store/edit"
import { releasePeople, setMaterialState, supplyPeople } from "@/lib/day/materials/store/holders"
import { addVersion, attachFile, removeFile, withdrawVersion } from "@/lib/day/materials/store/versions"
import { timedAction } from "@/lib/platform/action"

export const saveMaterialAction = timedAction("material.update", saveMaterialAsk, saveMaterial, refresh)
export const removeMaterialAction = timedAction("material.delete", oneMaterialAsk, removeMaterial)
export const materialStateAction = timedAction("material.state", materialStateAsk, setMaterialState, refresh)
export const newMaterialVersionAction = timedAction("material.new_version", newVersionAsk, addVersion, refresh)
export const withdrawMaterialVersionAction = timedAction(
  "material.withdraw_version",
  ofVersionAsk,
  withdrawVersion,
  refresh,
)
export const attachMaterialFileAction = timedAction("material.attach", attachFileAsk, attachFile, refresh)
export const removeMaterialFileAction = timedAction("material.detach", ofVersionAsk, removeFile, refresh)
export const materialReadingAction = timedAction("material.open_reading", readingAsk, setReading, refresh)
export const endAllReadingAction = timedAction("material.end_reading", oneEventInput, endAllReading, refresh)
export const supplyMaterialAction = timedAction("material.supply", holdersAsk, supplyPeople, refresh)
export const releaseMaterialAction = timedAction("material.release", holdersAsk, releasePeople, refresh)
export const signMissingAction = timedAction("material.sign_missing", signMissingAsk, signForMissing, refresh)
