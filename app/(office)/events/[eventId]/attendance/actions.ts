"use server"

import { refresh } from "next/cache"
import QRCode from "qrcode"
import {
  addDeviceAsk,
  attendanceSettingsAsk,
  callAsk,
  cardAsk,
  endDeviceAsk,
  enterAsk,
  headCountAsk,
  mandateAsk,
  ownDeviceAsk,
  removeMandateAsk,
  voidAsk,
} from "@/lib/day/attendance/schema/asks"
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
  addDeviceAsk,
  async (actor, ask, now) => {
    const added = await addDevice(actor, ask, now)
    if (!added.ok) return added
    const { code } = added.value
    const address = `${baseUrl()}/check-in`
    return accept({ code, address, qr: await QRCode.toDataURL(`${address}#code=${code}`, { width: 440 }) })
  },
  refresh,
)
export const ownDeviceAction = timedAction("device.own", ownDeviceAsk, async (actor, ask, now) => {
  const user = await signedInUser()
  return user ? addOwnDevice(actor, { ...ask, sessionId: user.sessionId }, now) : refuse({ code: "not_signed_in" })
})
export const endDeviceAction = timedAction("device.disable", endDeviceAsk, endDevice, refresh)
export const bindCardAction = timedAction("card.create", cardAsk, bindCard, refresh)

export const enterAttendanceAction = timedAction("register.enter", enterAsk, enterAttendance, refresh)
export const voidEntriesAction = timedAction("register.void", voidAsk, voidEntries, refresh)
export const noteCallAction = timedAction("register.call", callAsk, noteCall)
export const countHeadsAction = timedAction("register.count", headCountAsk, countHeads, refresh)

export const attendanceSettingsAction = timedAction(
  "register.settings",
  attendanceSettingsAsk,
  saveAttendanceSettings,
  refresh,
)
export const addMandateAction = timedAction("mandate.create", mandateAsk, addMandateChange, refresh)
export const removeMandateAction = timedAction("mandate.delete", removeMandateAsk, removeMandateChange, refresh)
