import type { Email } from "postal-mime"

/** What a mail server reports about a mail, in the form of RFC 3464 or in its own words. */
export type Bounce = {
  /** `delayed`: the server goes on trying. */
  readonly state: "failed" | "delayed" | "delivered"
  /** The Message-IDs that it quotes or answers. */
  readonly ids: readonly string[]
  /** The addresses that it names, in lower case, and the subject that it quotes ("" for none). They find a mail that no id finds. */
  readonly recipients: readonly string[]
  readonly subject: string
  readonly reason: string
}

/** Characters that are read of each part; reports come before what they quote. */
const READ = 50_000
const MOST_NAMED = 20

const SERVER =
  /mailer[-_ ]?daemon|post[-_]?master|mail (?:delivery|administrator|system)|delivery (?:sub)?system|系统退信|邮件系统/i
const FAILURE_SUBJECT =
  /undeliver|non[- ]?deliver|returned mail|returning message|mail (?:system )?(?:error|fail)|failure (?:notice|delivery)|delivery (?:status|fail|report|notification|problem|error|has failed)|(?:not|n't) be (?:delivered|sent)|not delivered|(?:failed|unable to) deliver|message (?:bounced|rejected)|退信|退回|投递失败|发送失败|无法(?:投递|送达|传递)|未送达|無法傳遞|配信(?:不能|エラー)|(?:送信|メール)エラー/i
const FAILURE_WORDS =
  /(?:not|n't|unable to|(?:not|n't) able to|failed to) (?:be |been )?(?:deliver|reach)|undeliver|delivery.{0,60}(?:fail|error)|permanent(?:ly)? (?:fatal )?(?:error|fail)|fatal error|(?:unknown|invalid|no such) (?:user|recipient|mailbox)|user unknown|(?:mailbox|quota).{0,20}(?:full|exceeded)|(?:message|mail|address).{0,30}(?:rejected|blocked|not found)|\b5\d\d[ -]+(?:#?5\.\d|[a-z<])|退信|无法(?:发送|投递|送达|传递)|(?:投递|发送)失败|不存在|(?:送信|配信)(?:でき|に失敗)|送信できません/i
const STILL_TRYING =
  /warning (?:message )?only|only a warning|(?:do not|don't|no) need to re-?send|will (?:retry|(?:continue|keep) (?:to )?(?:try|attempt))|will be retried|attempts will continue|not yet been delivered|(?:has been|is) delayed|(?:将|会)(?:继续|再次)(?:尝试|投递|重试)|正在重试|无需重[新发]/i
/** Said by a server that has stopped trying. It may quote the other server's promise to retry. */
const GAVE_UP = /\bI've given up|not going to try again|不[会再]{1,2}(?:继续|再次)?(?:尝试|投递|重试)/i
/** After this, a subject only repeats that of the returned mail. */
const RETURNED_SUBJECT = /^\s*(?:undeliver\w+|退信|未送达|无法\S\S)\s*[:：]/i
const DELAY_SUBJECT = /\bdelay|^warning\b|延迟|延时/i
const PERSONAL_SUBJECT = /^\s*(?:(?:re|fwd?|答复|回复|转发)\s*[:：]|auto(?:matic)?[- ]?re|out of|自动[回答]复)/i

/** Where a report ends and the mail that it returns begins. */
const QUOTE_BEGINS =
  /^.{0,40}(?:copy of (?:the|your) (?:original )?message|original (?:message|mail)(?: headers?| follows)? ?[-:]|(?:message|headers?) follows?|unsent message|-\s?原始?邮件\s?-)|^(?:Received|Return-Path|DKIM-Signature):/im
const QUOTED_ID = /^[>|\s]{0,8}(?:Message-ID|X-OQ-MSGID|X-Original-Message-ID)[ \t]{0,8}:\s{0,20}<?([^\s<>]{3,250})/gim
const QUOTED_SUBJECT =
  /^[>| \t]{0,8}(?:Subject|主 ?题)[ \t]{0,8}[:：][ \t]{0,20}(.{1,500}(?:\r?\n[ \t]{1,8}=\?.{1,200}){0,10})/im
const ADDRESS = /(?<![\w.+=-])[\w.+=-]{1,64}@[a-z\d-]{1,63}(?:\.[a-z\d-]{1,63}){1,8}/gi
const SERVER_SAID = /(?<![\d.:])[45]\d\d[ -]+(?!\d{2})\S.{0,250}|\b[45]\.\d\.\d{1,3}\b(?!\.\d).{0,250}/
/** qmail begins by naming itself, and gives each reason in the line below its address. */
const QMAIL = /^\s{0,20}Hi\. This is the \S{1,40} program\b/
const QMAIL_REASON = /^<[^\s<>]{3,250}>:\s{1,8}(.{2,250})/m

const fieldsIn = (text: string, name: string): string[] =>
  [...text.matchAll(new RegExp(`^${name}[ \\t]{0,8}:\\s{0,20}(.{1,300})`, "gim"))].map(([, value = ""]) => value.trim())

const addressesIn = (texts: readonly string[]): string[] =>
  texts.flatMap((text) => text.match(ADDRESS) ?? []).map((address) => address.toLowerCase())

const withoutTags = (html: string): string =>
  html
    .replace(/<(?:br|\/p|\/div|\/tr)[^<>]{0,200}>/gi, "\n")
    .replace(/<[^<>]{0,2000}>/g, "")
    .replace(/&(lt|gt|nbsp);/g, (_, name) => (name === "lt" ? "<" : name === "gt" ? ">" : " "))

/** The state that the fields of RFC 3464 give, also where a server has put them into its text. */
function stateOfFields(text: string): Bounce["state"] | "passed" | undefined {
  const actions = fieldsIn(text, "Action").join(" ").toLowerCase()
  if (/fail|expired/.test(actions)) return "failed"
  if (actions.includes("delayed")) return "delayed"
  if (actions.includes("delivered")) return "delivered"
  return /relayed|expanded|deliverable/.test(actions) ? "passed" : undefined
}

/** Whether a report without the fields of RFC 3464 only warns of a delay. */
const isWarning = (subject: string, words: string): boolean =>
  !GAVE_UP.test(words) && (STILL_TRYING.test(words) || (DELAY_SUBJECT.test(subject) && !RETURNED_SUBJECT.test(subject)))

/** The line that says why: what the other server answered, else the one that names the failure. */
function reasonIn(report: string): string {
  const lines = report.split("\n").map((line) => line.trim().slice(0, 300))
  const stated = /(?:原因|Reason)[:：\s]{1,9}(.{2,250})/.exec(report)?.[1]
  const answered = SERVER_SAID.exec(report)?.[0]
  const ofQmail = /^[45]\d\d/.test(answered ?? "") ? undefined : QMAIL_REASON.exec(report)?.[1]
  return (ofQmail ?? answered ?? stated ?? lines.findLast((line) => FAILURE_WORDS.test(line)) ?? "").trim()
}

/**
 * The bounce that a mail is; null for any other, such as an absence note, a complaint, or a person's mail that quotes a bounce.
 * One in words needs two of three signs: it comes from a server, its subject names a failure, its text does.
 */
export function readBounce(mail: Email, source: Uint8Array, decodeWords: (text: string) => string): Bounce | null {
  const header = (name: string): string => mail.headers.find(({ key }) => key === name)?.value ?? ""
  const parts = (type: RegExp): string[] =>
    mail.attachments.filter(({ mimeType }) => type.test(mimeType)).map(({ content }) => String(content).slice(0, READ))
  if (/feedback-report|disposition-notification/i.test(header("content-type"))) return null
  const raw = new TextDecoder().decode(source.subarray(0, READ))
  // Servers write MIME that no parser can take apart; the bare body still says it all.
  const text = (
    mail.text?.trim() ||
    withoutTags(mail.html?.slice(0, READ) ?? "").trim() ||
    raw.slice(raw.search(/\n\r?\n/))
  ).slice(0, READ)
  const quoteAt = text.search(QUOTE_BEGINS)
  const words = quoteAt > 0 ? text.slice(0, quoteAt) : text
  const subject = (mail.subject ?? "").slice(0, 300)
  // An absence note has no sender in its envelope either. A report also returns the mail, or quotes a server's reply.
  const isUnsignedReport =
    /^<?\s*(?:mailer-daemon)?>?$/i.test(header("return-path") || "-") &&
    (quoteAt > 0 ||
      SERVER_SAID.test(words) ||
      FAILURE_SUBJECT.test(subject) ||
      parts(/^message\/|rfc822/).length > 0 ||
      stateOfFields(text) !== undefined)
  const fromServer =
    SERVER.test(header("from").slice(0, 300) + mail.from?.name) ||
    isUnsignedReport ||
    /^<?>?$/.test(header("from")) ||
    header("x-failed-recipients") !== "" ||
    QMAIL.test(text)
  const [status = ""] = parts(/delivery-status/)
  // An absence note may quote the mail too, and say that somebody cannot be reached.
  if (status === "" && !SERVER.test(header("from").slice(0, 300)) && PERSONAL_SUBJECT.test(subject)) return null
  const signs = [fromServer, FAILURE_SUBJECT.test(subject), FAILURE_WORDS.test(words) || STILL_TRYING.test(words)]
  const inWords = signs.filter(Boolean).length >= 2
  const fields = status || (inWords || fromServer ? text : "")
  const stated = stateOfFields(fields)
  if (stated === "passed" || (!stated && !inWords)) return null
  const state = stated ?? (isWarning(subject, words) ? "delayed" : "failed")

  const quoted = [...parts(/rfc822|^text\/plain|^message\/global/), text].join("\n")
  const answered = `${header("in-reply-to")} ${header("references")}`.match(/<[^\s<>]{3,250}>/g) ?? []
  const ids = [...[...quoted.matchAll(QUOTED_ID)].map(([, id]) => `<${id}>`), ...answered]
  const own = addressesIn([header("from"), header("to"), ...ids])
  const named = [
    [...fieldsIn(fields, "(?:Final|Original)-Recipient"), header("x-failed-recipients")],
    [words],
    fieldsIn(quoted, "To"),
  ].map((texts) => addressesIn(texts).filter((address) => !own.includes(address) && !SERVER.test(address)))
  return {
    state,
    ids: [...new Set(ids)].slice(0, MOST_NAMED),
    recipients: [...new Set(named.find((addresses) => addresses.length > 0))].slice(0, MOST_NAMED),
    subject: decodeWords(QUOTED_SUBJECT.exec(quoted)?.[1]?.replace(/\r?\n/g, "") ?? "").trim(),
    reason: fieldsIn(fields, "Diagnostic-Code")[0] ?? (reasonIn(words) || (fieldsIn(fields, "Status")[0] ?? subject)),
  }
}
