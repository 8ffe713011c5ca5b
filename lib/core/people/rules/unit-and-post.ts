import { joinParts } from "@/lib/kernel/join-parts"

/** 单位及职务 in one line. A post that names the unit already stands alone. */
export const unitAndPost = ({ unit, post }: { readonly unit: string; readonly post: string }): string =>
  post.includes(unit) ? post : joinParts([unit, post])
