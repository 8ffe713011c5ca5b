import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { StepButtons } from "@/app/(office)/history/step-buttons"
import { Link } from "@/components/ui/link"
import { PageHead } from "@/components/ui/page-head"
import { Tabs } from "@/components/ui/tabs"
import { mayRunDirectory } from "@/lib/core/directory/policy"
import { bodyKindKey } from "@/lib/core/directory/rules/body-kinds"
import type { BodyHead } from "@/lib/core/directory/schema/body"
import type { Actor } from "@/lib/kernel/actor"
import { isCongressOffice } from "@/lib/kernel/office-profile"

export type BodyParams = Promise<{ bodyId: string }>

const PARTS = [
  { part: "members", path: "", forAll: true },
  { part: "former", path: "?former=1", forAll: true },
  { part: "attendance", path: "/attendance", forAll: false },
  { part: "settings", path: "/settings", forAll: false },
] as const

type Props = { actor: Actor; body: BodyHead; part: (typeof PARTS)[number]["part"]; actions?: ReactNode }

export function BodyPageHead({ actor, body, part, actions }: Props) {
  const t = useTranslations("directory")
  const tabs = PARTS.filter((tab) => tab.part !== "attendance" || isCongressOffice())
    .filter(({ forAll }) => forAll || mayRunDirectory(actor))
    .map((tab) => ({
      href: `/directory/bodies/${body.id}${tab.path}`,
      label: t(`body.parts.${tab.part}`),
      here: tab.part === part,
    }))
  const facts = [t(bodyKindKey(body.kind)), body.term, body.archived && t("body.archived")].filter(Boolean).join(" · ")
  const lead = (
    <>
      <Link href="/directory/bodies" className="text-blue underline">
        {t("body.all")}
      </Link>{" "}
      · {facts}
    </>
  )
  return (
    <>
      <PageHead
        title={body.name}
        lead={lead}
        actions={
          <>
            <StepButtons area="directory" />
            {actions}
          </>
        }
      />
      <Tabs label={body.name} tabs={tabs} />
    </>
  )
}
