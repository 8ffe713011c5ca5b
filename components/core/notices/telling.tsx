"use client"
import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import type { ComponentProps } from "react"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { useToast } from "@/components/ui/toasts"
import { useList } from "@/components/ui/use-list"

type Told = { readonly toCall: readonly string[] }

const NAMED = 8

/** The sentence that asks to tell these people. Of many it names the first. */
export function useCallSentence(): (toCall: readonly string[]) => string {
  const t = useTranslations("shell")
  const list = useList()
  return (toCall) => {
    const first = list(toCall.slice(0, NAMED))
    return t("toCall", {
      names: toCall.length > NAMED ? t("andOthers", { names: first, count: toCall.length }) : first,
    })
  }
}

/** Says who has been put on the list 待通知, and leads there. That stays until it is closed. */
export function useToCall(): (result: Told) => void {
  const t = useTranslations("shell")
  const tell = useToast()
  const sentence = useCallSentence()
  const router = useRouter()
  return ({ toCall }) => {
    if (toCall.length === 0) return
    tell(sentence(toCall), "refused", { label: t("toUntold"), onSelect: () => router.push("/today/untold") })
  }
}

/** A FormDialog for a change that people are told of. */
export function TellingDialog<I, T extends Told>(props: ComponentProps<typeof FormDialog<I, T>>) {
  return <FormDialog {...props} onDone={useToCall()} />
}

/** The same for an ActionButton. `goTo`: the page to open afterwards. */
export function TellingButton<I, T extends Told>({
  goTo,
  ...props
}: ComponentProps<typeof ActionButton<I, T>> & { goTo?: string }) {
  const toCall = useToCall()
  const router = useRouter()
  const finish = (result: T) => {
    toCall(result)
    if (goTo) router.replace(goTo)
  }
  return <ActionButton {...props} onDone={finish} />
}
