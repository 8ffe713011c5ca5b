"use server"
import { refresh } from "next/cache"
import { z } from "zod"
import { failureWords } from "@/lib/core/channels/rules"
import { saveChannelInput, testChannelInput } from "@/lib/core/channels/schema"
import { saveChannel, testChannel } from "@/lib/core/channels/store"
import { refuse } from "@/lib/kernel/outcome"
import { timedAction } from "@/lib/platform/action"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { resumeInput } from "@/lib/workflows/restore/schema"
import { askAllToCheck } from "@/lib/workflows/restore/store/ask-all"
import { resumeSending } from "@/lib/workflows/restore/store/resume"

export const saveChannelAction = timedAction("channel.update", saveChannelInput, saveChannel, refresh)
export const testChannelAction = timedAction(
  "channel.send",
  testChannelInput,
  async (actor, input) => {
    const tested = await testChannel(actor, input)
    if (tested.ok || tested.refusal.code !== "channel_failed") return tested
    const reason = failureWords(String(tested.refusal.reason), wordsFor(await currentLocale(), "channels"))
    return refuse({ code: "channel_failed", reason })
  },
  refresh,
)
export const resumeSendingAction = timedAction("office.resume_sending", resumeInput, resumeSending, refresh)
export const askAllToCheckAction = timedAction(
  "office.ask_to_check",
  z.object({}),
  (actor, _, now) => askAllToCheck(actor, now),
  refresh,
)
