"use server"

import { refresh } from "next/cache"
import { sharingInput } from "@/lib/core/directory/schema/sharing"
import { chooseSharing } from "@/lib/core/directory/store/sharing"
import { areasInput } from "@/lib/core/office/schema"
import { chooseAreas } from "@/lib/core/office/store/areas"
import { formAction } from "@/lib/platform/action"

export const chooseAreasAction = formAction("office.areas", areasInput, chooseAreas, () => refresh())
export const chooseSharingAction = formAction("office.sharing", sharingInput, chooseSharing, () => refresh())
