"use server"
import { refresh } from "next/cache"
import { formAction } from "@/lib/platform/action"
import { handbookChoices } from "@/lib/workflows/handbook/schema"
import { chooseHandbook } from "@/lib/workflows/handbook/store/choose"

export const chooseHandbookAction = formAction("handbook.update", handbookChoices, chooseHandbook, refresh)
