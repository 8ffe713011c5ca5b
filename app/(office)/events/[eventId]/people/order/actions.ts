"use server"

import { refresh } from "next/cache"
import { sortAsInput, strokesInput } from "@/lib/core/people/schema/name-order"
import { setSortAs, setStrokes } from "@/lib/core/people/store/name-order"
import { formAction } from "@/lib/platform/action"

export const setStrokesAction = formAction("people.strokes", strokesInput, setStrokes, () => refresh())
export const setSortAsAction = formAction("people.sort_as", sortAsInput, setSortAs, () => refresh())
