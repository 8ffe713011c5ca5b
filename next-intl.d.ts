/**
 * next-intl as this project sees it: a key that does not exist, or a message without its values, does not compile.
 *
 * This file has no import at its top, so it stands in the place of next-intl's own types, which take minutes with this many
 * messages. What each message takes is in lib/generated/messages.d.ts; `npm run generate` writes it from messages/zh-CN.
 */
declare module "next-intl" {
  import type { ReactNode } from "react"
  import type { MessageValues } from "@/lib/generated/messages"
  import type { Locale } from "@/lib/kernel/locale"

  /** A group of messages by its path: "tasks", "tasks.waiting". */
  export type Namespace = keyof MessageValues & string
  /** The keys of a group. */
  export type MessageKey<N extends Namespace> = keyof MessageValues[N] & string

  /** Of several possible messages, the values of all. Before `npm run generate` has run, anything goes. */
  type Given<Message> = 0 extends 1 & Message
    ? [values?: Message]
    : [Message] extends [(values: infer Values) => void]
      ? unknown extends Values
        ? []
        : [values: Values]
      : never

  /** The words of one group as plain text. */
  export type Say<N extends Namespace> = <Key extends MessageKey<N>>(
    key: Key,
    ...values: Given<MessageValues[N][Key]>
  ) => string

  /** The words of one group. */
  export interface Translator<N extends Namespace> extends Say<N> {
    rich<Key extends MessageKey<N>>(key: Key, ...values: Given<MessageValues[N][Key]>): ReactNode
    has(key: string): boolean
  }

  export type Messages = Record<string, unknown>

  export function useTranslations<N extends Namespace>(namespace: N): Translator<N>
  /** For whole keys that come from data, through `messageOfData`. */
  export function useTranslations(): (key: never) => string
  export function useLocale(): Locale
  type Source = { locale: Locale; messages: object; onError?: (error: Error) => void }
  export function createTranslator<N extends Namespace>(from: Source & { namespace: N }): Translator<N>
  /** Of messages that are not the product's, as tests have them. */
  export function createTranslator(from: Source): (key: string, values?: Record<string, string | number>) => string
  export function NextIntlClientProvider(props: {
    locale?: Locale
    messages?: object
    timeZone?: string
    children: ReactNode
  }): ReactNode
}

declare module "next-intl/server" {
  import type { Messages, Namespace, Translator } from "next-intl"
  import type { Locale } from "@/lib/kernel/locale"

  export function getTranslations<N extends Namespace>(namespace: N): Promise<Translator<N>>
  export function getLocale(): Promise<Locale>
  export function getMessages(): Promise<Messages>
  export function getRequestConfig(
    make: () => Promise<{ locale: Locale; messages: Messages; timeZone: string }>,
  ): () => Promise<object>
}
