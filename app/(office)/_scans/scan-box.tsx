import { getLocale, getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { TextField } from "@/components/ui/field"
import { FileLink } from "@/components/ui/file-link"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Outcome } from "@/lib/kernel/outcome"
import { momentLabel } from "@/lib/kernel/zoned"
import { scanOf } from "@/lib/session/letters/queries/scans"
import { LARGEST_SCAN_MB, type ScanInput, type SignedVersion } from "@/lib/session/letters/schema/scan"

type Props<Input extends ScanInput> = {
  signed: SignedVersion
  /** The address of the set text. */
  textHref: string
  mayChange: boolean
  action: (input: Input) => Promise<Outcome<unknown>>
  /** What the action needs beside the paper and the file. */
  fixed?: Partial<Input>
  /** Names the paper, where a page has several. */
  about?: string
  /** Further fields beside the file. */
  children?: ReactNode
}

/** The scan of a signed paper, and the ways to attach, replace and remove it. The page has checked that the user may read the paper. */
export async function ScanBox<Input extends ScanInput>({
  signed,
  textHref,
  mayChange,
  action,
  fixed,
  about,
  children,
}: Props<Input>) {
  const { id, version } = signed
  const scan = await scanOf(signed)
  const mayAttach = mayChange && version !== ""
  if (!scan && !mayAttach) return null
  const t = await getTranslations("letters.scan")
  const form = {
    size: "sm",
    about,
    action,
    fixed: { ...fixed, id, version } as Partial<Input>,
    done: t("saved"),
  } as const
  const attach = t(scan?.isRecord ? "replace" : "attach")
  const time = scan ? momentLabel(scan.attachedAt, (await officeSettingsOf()).zone, await getLocale()) : ""
  return (
    <div className="my-2 flex flex-wrap items-center gap-2 text-ink-2 text-sm">
      {scan?.isRecord ? (
        <>
          <Badge mark tone="pine">
            {t("isRecord")}
          </Badge>
          {t("attachedBy", { name: scan.attachedBy, time })}
          <FileLink size="sm" href={textHref}>
            {t("text")}
          </FileLink>
        </>
      ) : null}
      {scan && !scan.isRecord ? <span className="text-amber">{t("outdated")}</span> : null}
      {mayAttach ? (
        <FormDialog {...form} label={attach} lead={t("lead", { limitMb: LARGEST_SCAN_MB })} submit={attach}>
          <TextField name="file" label={t("file")} type="file" accept=".pdf" required />
          {children}
        </FormDialog>
      ) : null}
      {mayChange && scan ? (
        <FormDialog {...form} tone="quiet" label={t("remove")} lead={t("removeLead")} submit={t("remove")} />
      ) : null}
    </div>
  )
}
