"use server"
import { refresh } from "next/cache"
import {
  changeWebhookInput,
  registerWebhookInput,
  sendAgainInput,
  switchWebhookInput,
  webhookInput,
} from "@/lib/core/webhooks/schema/inputs"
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

export const registerWebhookAction = timedAction("webhook.create", registerWebhookInput, registerWebhook, refresh)
export const changeWebhookAction = timedAction("webhook.update", changeWebhookInput, changeWebhook, refresh)
export const switchWebhookAction = timedAction("webhook.switch", switchWebhookInput, switchWebhook, refresh)
export const renewWebhookSecretAction = timedAction("webhook.renew", webhookInput, renewWebhookSecret, refresh)
export const removeWebhookAction = timedAction("webhook.delete", webhookInput, removeWebhook, refresh)
export const testWebhookAction = timedAction("webhook.test", webhookInput, testWebhook, refresh)
export const sendWebhookAgainAction = timedAction("webhook.retry", sendAgainInput, sendWebhookAgain, refresh)
