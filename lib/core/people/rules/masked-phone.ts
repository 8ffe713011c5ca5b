const LAST = 4

/** 138****5678: enough to recognise a number, too little to call it. Short numbers show their last digits only. */
export function maskedPhone(phone: string): string {
  if (phone.length <= LAST) return "*".repeat(phone.length)
  const first = phone.length >= 11 ? 3 : 0
  return `${phone.slice(0, first)}${"*".repeat(phone.length - first - LAST)}${phone.slice(-LAST)}`
}

/** a***@example.org */
export const maskedEmail = (email: string): string => email.replace(/^(.)[^@]*/u, "$1***")

export const isMasked = (phone: string): boolean => phone.includes("*")
