"use server"

import { formAction, timedAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { currentLocale } from "@/lib/platform/i18n"
import { previewQuickChart, printQuickChart } from "@/lib/workflows/small-meetings/queries/quick-chart"
import { quickChartInput } from "@/lib/workflows/small-meetings/schema/quick-chart"

const print = runAside("lib/workflows/small-meetings/queries/quick-chart", { printQuickChart })

export const previewQuickChartAction = formAction("quickChart.preview", quickChartInput, async (actor, input) =>
  previewQuickChart(actor, input, await currentLocale()),
)
export const printQuickChartAction = timedAction("quickChart.print", quickChartInput, async (actor, input, now) =>
  print(actor, input, now, await currentLocale()),
)
