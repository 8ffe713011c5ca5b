import { rename, writeFile } from "node:fs/promises"
import path from "node:path"
import type { ChannelSettings, SendingChannel } from "@/lib/kernel/channels"
import { pick } from "@/lib/kernel/pick"
import { clock } from "../clock"
import { demoTransport, isDemo } from "../demo-mailbox"
import { smtpTransport } from "../mail"
import { derivedKey } from "../secret"
import { appTransport } from "./apps"
import { robotTransport } from "./robot"
import type { MailTransport } from "./sender"
import { messageMark, transportOf } from "./sender"
import { smsTransport } from "./sms"

/** Leaves one file for each message, to be carried to another network. A file appears whole or not at all. */
const folderTransport = ({ url }: ChannelSettings): MailTransport =>
  transportOf(async (mail) => {
    const id = messageMark(mail)
    const file = path.join(url, `${id}.json`)
    await writeFile(
      `${file}.part`,
      JSON.stringify({ id, name: mail.values?.name, ...pick(mail, ["to", "subject", "text"]) }),
      { mode: 0o640, flush: true },
    )
    await rename(`${file}.part`, file)
    return id
  })

/** The one door to all channels. */
export function openChannel(
  kind: SendingChannel,
  settings: ChannelSettings,
  now: () => Date = clock.now,
): MailTransport {
  if (isDemo()) return demoTransport()
  if (kind === "sms") return smsTransport(settings)
  if (kind === "robot") return robotTransport(settings)
  if (kind === "folder") return folderTransport(settings)
  if (kind !== "mail") return appTransport(kind, settings, now)
  return smtpTransport(settings.url, settings)
}

/** The secret part of the address to which a channel posts its reports. */
export const reportToken = (kind: SendingChannel): string => derivedKey(`channel-reports ${kind}`).toString("base64url")
