"use server"
import { refresh } from "next/cache"
import { handbookChoices } from "@/lib/workflows/handbook/schema"
import { chooseHandbook } from "@/lib/workflows/handbook/store/choose"
import { formAction } from "@/lib/platform/action"

export const chooseHandbookAction = formAction("handbook.update", handbookChoices, chooseHandbook, refresh)
