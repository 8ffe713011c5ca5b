"use client"

import type { ComponentProps } from "react"

/** A form that is sent as soon as one of its fields changes. */
export function SubmitOnChange(props: ComponentProps<"form">) {
  return <form {...props} onChange={(event) => event.currentTarget.requestSubmit()} />
}
