type Details = { phone: string; unit: string; sex?: string | null }

/** Whether both say something, and not the same. */
export const differs = (a?: string | null, b?: string | null): boolean => Boolean(a && b && a !== b)

export const hasSamePhone = (a: Details, b: Details): boolean => a.phone !== "" && a.phone === b.phone

/** Whether two with near names can be one person: neither phone, sex nor unit says otherwise. The same phone outweighs the unit. */
export const nothingContradicts = (a: Details, b: Details): boolean =>
  !differs(a.sex, b.sex) && !differs(a.phone, b.phone) && (hasSamePhone(a, b) || !differs(a.unit, b.unit))
