"use client"

import type { ComponentProps, ReactNode } from "react"
import { Importer } from "./importer"
import type { ImportActions } from "./use-importer"

type With<Fixed, Name extends keyof ImportActions> = (
  input: Parameters<ImportActions[Name]>[0] & Fixed,
) => ReturnType<ImportActions[Name]>
type Props<Fixed> = Omit<ComponentProps<typeof Importer>, keyof ImportActions> & {
  fixed: Fixed
  preview: With<Fixed, "preview">
  confirm: With<Fixed, "confirm">
}

/** An importer whose actions need more than the file, such as an event or the name of a list. */
export function ImporterWith<Fixed extends object>({ fixed, preview, confirm, ...page }: Props<Fixed>): ReactNode {
  return (
    <Importer
      {...page}
      preview={(sent) => preview({ ...sent, ...fixed })}
      confirm={(sent) => confirm({ ...sent, ...fixed })}
    />
  )
}
