"use server"
import { refresh } from "next/cache"
import { z } from "zod"
import { encodedPreview } from "@/lib/logistics/lodging/queries/import"
import {
  adoptAllocationAsk,
  endGroupNeedAsk,
  groupNeedAsk,
  hotelAsk,
  lodgingFileAsk,
  moveGuestsAsk,
  removeRoomAsk,
  restoreStaysAsk,
  saveBillAsk,
  saveHotelAsk,
  saveNeedAsk,
  saveRoomsAsk,
  singleRuleAsk,
} from "@/lib/logistics/lodging/schema/asks"
import { saveBill } from "@/lib/logistics/lodging/store/bill"
import { copyHotel, removeHotel, removeRoom, saveHotel, saveRooms } from "@/lib/logistics/lodging/store/hotels"
import { importLodgingFile } from "@/lib/logistics/lodging/store/import"
import { endGroupNeed, saveGroupNeed, saveNeed, saveSingleRule } from "@/lib/logistics/lodging/store/needs"
import { adoptAllocation, moveGuests, restoreStays } from "@/lib/logistics/lodging/store/stays"
import { timedAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"

const adopt = runAside("lib/logistics/lodging/store/stays", { adoptAllocation }, { writes: true })
const preview = runAside("lib/logistics/lodging/queries/import", { encodedPreview })
const confirm = runAside("lib/logistics/lodging/store/import", { importLodgingFile }, { writes: true })
const read = async (file: File) => ({ name: file.name.slice(0, 200), bytes: new Uint8Array(await file.arrayBuffer()) })

export const saveHotelAction = timedAction("lodging.hotel", saveHotelAsk, saveHotel, refresh)
export const copyHotelAction = timedAction("lodging.copy_hotel", hotelAsk, copyHotel, refresh)
export const removeHotelAction = timedAction("lodging.remove_hotel", hotelAsk, removeHotel, refresh)
export const saveHotelRoomsAction = timedAction("lodging.rooms", saveRoomsAsk, saveRooms, refresh)
export const removeHotelRoomAction = timedAction("lodging.remove_room", removeRoomAsk, removeRoom, refresh)
export const saveBedNeedAction = timedAction("lodging.need", saveNeedAsk, saveNeed, refresh)
export const saveGroupNeedAction = timedAction("lodging.group_need", groupNeedAsk, saveGroupNeed, refresh)
export const endGroupNeedAction = timedAction("lodging.end_group_need", endGroupNeedAsk, endGroupNeed, refresh)
export const saveSingleRuleAction = timedAction("lodging.single_rule", singleRuleAsk, saveSingleRule, refresh)
export const adoptAllocationAction = timedAction("lodging.allocate", adoptAllocationAsk, adopt, refresh)
export const moveGuestsAction = timedAction("lodging.place", moveGuestsAsk, moveGuests, refresh)
export const restoreStaysAction = timedAction("lodging.restore", restoreStaysAsk, restoreStays, refresh)
export const saveHotelBillAction = timedAction("lodging.bill", saveBillAsk, saveBill, refresh)

export const previewLodgingFileAction = timedAction("lodging.import_preview", lodgingFileAsk, async (actor, ask, now) =>
  preview(actor, { ...ask, file: await read(ask.file) }, now),
)
export const importLodgingFileAction = timedAction(
  "lodging.import",
  lodgingFileAsk.extend({ digest: z.string().length(64) }),
  async (actor, ask, now) => confirm(actor, { ...ask, file: await read(ask.file) }, now),
  refresh,
)
