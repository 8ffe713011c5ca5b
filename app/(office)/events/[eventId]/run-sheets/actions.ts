"use server"
import { refresh } from "next/cache"
import { draftSheetInput, editSheetInput } from "@/lib/day/run-sheet/schema"
import { draftRunSheet, editRunSheet } from "@/lib/day/run-sheet/store/edit"
import { timedAction } from "@/lib/platform/action"

export const draftRunSheetAction = timedAction("script.draft", draftSheetInput, draftRunSheet, refresh)
export const editRunSheetAction = timedAction("script.edit", editSheetInput, editRunSheet, refresh)
