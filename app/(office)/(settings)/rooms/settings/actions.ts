"use server"

import { refresh } from "next/cache"
import { areasInput } from "@/lib/core/office/schema"
import { chooseAreas } from "@/lib/core/office/store/areas"
import { formAction } from "@/lib/platform/action"

export const chooseAreasAction = formAction("office.areas", areasInput, chooseAreas, () => refresh())
