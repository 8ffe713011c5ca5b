import { LinkButton } from "@/components/ui/button"
import { EmptyState, Panel } from "@/components/ui/panel"
import type { NeighbourWords } from "./words"

export const NoNeighbours = ({ t, mayKeep }: { t: NeighbourWords["t"]; mayKeep: boolean }) => (
  <Panel>
    <EmptyState
      title={t("none")}
      action={
        mayKeep ? (
          <LinkButton tone="primary" href="/neighbours/settings">
            {t("add")}
          </LinkButton>
        ) : null
      }
    >
      {t(mayKeep ? "noneBody" : "noneAsk")}
    </EmptyState>
  </Panel>
)
