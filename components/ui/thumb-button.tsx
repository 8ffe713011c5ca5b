import type { ButtonHTMLAttributes } from "react"
import { classNames } from "@/components/ui/class-names"

/** A button for a thumb. */
export const ThumbButton = ({
  strong,
  className,
  ...rest
}: ButtonHTMLAttributes<HTMLButtonElement> & { strong?: boolean }) => (
  <button
    type="button"
    className={classNames(
      "inline-flex min-h-11 items-center justify-center gap-2 rounded-lg border px-3 font-semibold disabled:opacity-50",
      strong
        ? "border-seal bg-seal text-white"
        : rest["aria-pressed"]
          ? "border-ink bg-ink text-white"
          : "border-line bg-white text-ink",
      className,
    )}
    {...rest}
  />
)
