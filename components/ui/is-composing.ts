import type { KeyboardEvent } from "react"

/** True for a key that belongs to an input method. Safari ends the composition before its last key, which only has the code 229. */
export const isComposing = ({ nativeEvent }: KeyboardEvent): boolean =>
  nativeEvent.isComposing || nativeEvent.keyCode === 229
