"use client"

import { type ComponentProps, type ReactElement, useRef } from "react"

/** A form that is sent when a field is changed with the pointer. Arrow keys pass many values, so the keyboard uses the button. */
export function SubmitOnChange(props: ComponentProps<"form">): ReactElement {
  const byKeyboard = useRef(false)
  return (
    <form
      {...props}
      onKeyDown={() => {
        byKeyboard.current = true
      }}
      onPointerDown={() => {
        byKeyboard.current = false
      }}
      onChange={({ currentTarget }) => byKeyboard.current || currentTarget.requestSubmit()}
    />
  )
}
