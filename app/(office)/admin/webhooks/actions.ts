"use server"
import { refresh } from "next/cache"
import {
  changeWebhookAsk,
  registerWebhookAsk,
  sendAgainAsk,
  switchWebhookAsk,
  webhookAsk,
} from "@/lib/core/webhooks/schema/asks"
import {
  changeWebhook,
  registerWebhook,
  removeWebhook,
  renewWebhookSecret,
  sendWebhookAgain,
  switchWebhook,
  testWebhook,
} from "@/lib/core/webhooks/store/addresses"
import { timedAction } from "@/lib/platform/action"

export const registerWebhookAction = timedAction("webhook.create", registerWebhookAsk, registerWebhook, refresh)
export const changeWebhookAction = timedAction("webhook.update", changeWebhookAsk, changeWebhook, refresh)
export const switchWebhookAction = timedAction("webhook.switch", switchWebhookAsk, switchWebhook, refresh)
export const renewWebhookSecretAction = timedAction("webhook.renew", webhookAsk, renewWebhookSecret, refresh)
export const removeWebhookAction = timedAction("webhook.delete", webhookAsk, removeWebhook, refresh)
export const testWebhookAction = timedAction("webhook.test", webhookAsk, testWebhook, refresh)
export const sendWebhookAgainAction = timedAction("webhook.retry", sendAgainAsk, sendWebhookAgain, refresh)
