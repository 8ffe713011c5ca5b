"use server"
import { refresh } from "next/cache"
import { saveChannelAsk, testChannelAsk } from "@/lib/channels/schema"
import { saveChannel, testChannel } from "@/lib/channels/store"
import { timedAction } from "@/lib/platform/action"

export const saveChannelAction = timedAction("channel.update", saveChannelAsk, saveChannel, refresh)
export const testChannelAction = timedAction("channel.send", testChannelAsk, testChannel)
