import { failureOf, type SendFailure } from "../sender"
import type { Verdict } from "./verdict"
import { ADDRESS, CONTENT, CREDENTIALS, channelWaits, PERMISSION, signInRefused, TOO_FAST, USED_UP } from "./verdict"

// Sources: RFC 5321 §4.2.3 (reply codes), RFC 3463 (status codes), RFC 4954 §6 (signing in); for Exchange Online, "Improvements
// in the SMTP Authenticated Submission client protocol" on learn.microsoft.com; for Google, "Gmail SMTP errors and codes" on
// support.google.com. The words of 网易 (two pairs of capitals, such as
// RP:TRC) and of QQ are taken from copies of their lists of refusals.

/** A reply is told by its words as much as by its number: providers answer a sender's quota with the 550 of an unknown user. */
const SMTP: readonly (readonly [Verdict, RegExp])[] = [
  // Faults of the sending account that borrow the codes and words of a recipient's fault.
  [channelWaits(10, "sender_full"), /^(?=.*STOREDRV\.Submission).*(?:\b5\.2\.2\b|mailbox (?:is )?full|ShutoffQuota)/i],
  [channelWaits(30, "sender_blocked"), /OutboundSpam|bad outbound sender/i],
  [channelWaits(15, "quota"), /SMTP relay (?:sending )?limit/i],
  [signInRefused("password_off"), /\b5\.7\.30\b.*basic auth|basic authentication is (?:disabled|not supported)/i],
  [signInRefused("smtp_auth_off"), /SmtpClientAuthentication is disabled/i],
  // What is wrong with the recipient's mailbox comes next: it is also put in words of quotas and rates.
  [
    ADDRESS,
    /^5\d\d[ -].*(?:\b5\.2\.[12]\b(?!.*submission)|mailbox (?:is )?(?:full|over)|(?:recipient|user|mailbox).{0,20}over ?quota)/i,
  ],
  [
    { concerns: "person", minutes: 1 },
    /^4\d\d[ -].*(?:\b4\.2\.[12]\b|gr[ae]ylist|mailbox (?:is )?(?:full|busy)|over ?quota)/i,
  ],
  [TOO_FAST, /^432\b|concurrent connections|too many (?:concurrent |simultaneous )?connections|\bHL:ICC\b|\bMI:DMC\b/i],
  [USED_UP, /SubmissionQuotaExceeded|\b(?:RP:TRC|MI:STC|HL:ITC)\b|\b5\.4\.5\b|daily .{0,30}(?:limit|quota)|per day/i],
  [
    channelWaits(15, "quota"),
    /frequency limited|\b(?:MI:SFQ|RP:QRC|RP:DRC|HL:IFC)\b|rate.?limit|throttl|too much mail|too many (?:e?mails|messages|recipients)|(?:send(?:er|ing)|message|submission|hourly|relay) .{0,20}(?:quota|limit).{0,20}(?:exceeded|reached)|exceeded .{0,30}(?:send(?:ing)?|hourly|rate) (?:quota|limit)|发[送信].{0,10}(?:频率|频繁|上限|限额)/i,
  ],
  [
    CREDENTIALS,
    /^53[0458]\b|authenticat\w+ (?:is )?(?:required|failed|unsuccessful)|(?:not|must be) authenticated|must authenticate/i,
  ],
  [
    PERMISSION,
    /relay(?:ing)? (?:access )?(?:is )?(?:denied|not (?:permitted|allowed))|(?:unable|not (?:permitted|allowed)) to relay|\bRP:FRL\b|SendAsDenied|sender (?:address )?(?:rejected|denied|verify failed)|client host .{0,60}(?:rejected|blocked)|\b5\.1\.[78]\b|\b(?:MI:SPB|MI:SPF|MI:DMA|HL:IHU)\b/i,
  ],
  [channelWaits(1), /^421\b|\b4\.3\.[12]\b|insufficient system storage/i],
  [
    ADDRESS,
    /^5\d\d[ -].*(?:\b5\.1\.(?:[0-46]|10)\b|(?:unknown|invalid|no such|bad) (?:user|recipient|mailbox|address)|(?:user|recipient|mailbox|address|account).{0,30}(?:unknown|not found|unavailable|not exist|suspended|disabled|blacklist)|不存在)/i,
  ],
  [
    CONTENT,
    /^5\d\d[ -].*(?:\b5\.(?:3\.4|2\.3|6\.\d)\b|DT:SPM|spam|virus|content (?:denied|rejected)|too (?:large|big)|size limit)/i,
  ],
]

/** What the reply of a mail server means; undefined when its words are not known. */
export const smtpVerdict = (reply: string): Verdict | undefined => {
  const line = reply.slice(0, 500).replace(/\s+/g, " ")
  return SMTP.find(([, words]) => words.test(line))?.[0]
}

/** At these commands the server has one mail before it. What it refuses earlier concerns every mail. */
const OF_THE_MESSAGE = ["RCPT TO", "DATA"]
/** The status codes for a bad destination address: RFC 3463 §3.2 and RFC 7505 §4.2. */
const BAD_DESTINATION = /^5\d\d[ -]+#?5\.1\.(?:[1236]|10)\b/

/** What a refusal before the first recipient means when its words name no fault of the account. */
function verdictOfStep(command: string, isFinal: boolean): Verdict {
  if (isFinal && command.startsWith("AUTH"))
    return signInRefused(command === "AUTH XOAUTH2" ? "token_refused" : "password_refused")
  // A server that refuses EHLO has no extensions. It is tried with HELO unless TLS is required.
  if (command === "STARTTLS" || (isFinal && command === "EHLO")) return signInRefused("no_tls")
  return isFinal && command === "MAIL FROM" ? PERMISSION : channelWaits(1)
}

/** The failure that the `reply` to a `command` stands for. `answer`: the words to store. */
export function smtpFailure(command: string, reply: string, answer: string): SendFailure {
  const isFinal = reply.startsWith("5")
  const verdict = smtpVerdict(reply)
  if (!OF_THE_MESSAGE.includes(command)) {
    // The command tells a refused password from a refused token, which the words do not.
    const isVague =
      verdict?.concerns !== "channel" || (verdict === CREDENTIALS && isFinal && command.startsWith("AUTH"))
    return failureOf(isVague ? verdictOfStep(command, isFinal) : verdict, answer)
  }
  const isOfRecipient = command === "RCPT TO" && verdict?.concerns === "person"
  const ofRecipient = isOfRecipient ? (BAD_DESTINATION.test(reply) ? "stated" : "likely") : undefined
  return { ...failureOf(verdict, answer), refusal: { isFinal, ofRecipient } }
}
