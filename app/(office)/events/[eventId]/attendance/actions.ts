"use server"

import { refresh } from "next/cache"
import QRCode from "qrcode"
import {
  addDeviceInput,
  attendanceSettingsInput,
  callInput,
  cardInput,
  endDeviceInput,
  enterInput,
  headCountInput,
  mandateInput,
  ownDeviceInput,
  removeMandateInput,
  voidInput,
} from "@/lib/day/attendance/schema/inputs"
import { addDevice, addOwnDevice, bindCard, endDevice } from "@/lib/day/attendance/store/devices"
import { enterAttendance, noteCall, voidEntries } from "@/lib/day/attendance/store/enter"
import { countHeads } from "@/lib/day/attendance/store/head-count"
import { addMandateChange, removeMandateChange, saveAttendanceSettings } from "@/lib/day/attendance/store/rules"
import { accept, refuse } from "@/lib/kernel/outcome"
import { timedAction } from "@/lib/platform/action"
import { signedInUser } from "@/lib/platform/auth"
import { baseUrl } from "@/lib/platform/base-url"

export const addDeviceAction = timedAction(
  "device.create",
  addDeviceInput,
  async (actor, input, now) => {
    const added = await addDevice(actor, input, now)
    if (!added.ok) return added
    const { code } = added.value
    const address = `${baseUrl()}/check-in`
    return accept({ code, address, qr: await QRCode.toDataURL(`${address}#code=${code}`, { width: 440 }) })
  },
  refresh,
)
export const ownDeviceAction = timedAction("device.own", ownDeviceInput, async (actor, input, now) => {
  const user = await signedInUser()
  return user ? addOwnDevice(actor, { ...input, sessionId: user.sessionId }, now) : refuse({ code: "not_signed_in" })
})
export const endDeviceAction = timedAction("device.disable", endDeviceInput, endDevice, refresh)
export const bindCardAction = timedAction("card.create", cardInput, bindCard, refresh)

export const enterAttendanceAction = timedAction("register.enter", enterInput, enterAttendance, refresh)
export const voidEntriesAction = timedAction("register.void", voidInput, voidEntries, refresh)
export const noteCallAction = timedAction("register.call", callInput, noteCall)
export const countHeadsAction = timedAction("register.count", headCountInput, countHeads, refresh)

export const attendanceSettingsAction = timedAction(
  "register.settings",
  attendanceSettingsInput,
  saveAttendanceSettings,
  refresh,
)
export const addMandateAction = timedAction("mandate.create", mandateInput, addMandateChange, refresh)
export const removeMandateAction = timedAction("mandate.delete", removeMandateInput, removeMandateChange, refresh)
