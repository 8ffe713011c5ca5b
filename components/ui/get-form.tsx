import type { ReactNode } from "react"
import { Button } from "./button"
/** A search that stands in the address. `kept`: the other parameters. */
export const GetForm = ({
  kept = {},
  submit,
  children,
}: {
  kept?: Record<string, string>
  submit: string
  children: ReactNode
}) => (
  <form className="flex items-end gap-2">
    {Object.entries(kept).map(([name, value]) => (
      <input key={name} type="hidden" name={name} value={value} />
    ))}
    {children}
    <Button type="submit">{submit}</Button>
  </form>
)
