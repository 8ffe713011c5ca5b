import { describe, expect, it } from "vitest"
import { decidePassword } from "@/lib/core/accounts/rules/passwords"

describe("decidePassword", () => {
  it.each([
    ["nine characters", "abcdefgh9", "zhou", "password_too_short"],
    ["nothing", "", "zhou", "password_too_short"],
    ["characters outside the basic plane count once", "𠮷𠮷𠮷𠮷𠮷𠮷𠮷a", "zhou", "password_too_short"],
    ["201 characters", "ab3".repeat(67), "zhou", "password_too_long"],
    ["the login name", "zhouhaiyan", "zhouhaiyan", "password_is_login_name"],
    ["the login name in capitals", "ZhouHaiYan", "zhouhaiyan", "password_is_login_name"],
    ["the login name in full width", "ｚｈｏｕｈａｉｙａｎ", "zhouhaiyan", "password_is_login_name"],
    ["the login name backwards", "nayiahuohz", "zhouhaiyan", "password_is_login_name"],
    ["the login name twice", "zhou8zhou8", "zhou8", "password_is_login_name"],
    ["the commonest", "1234567890", "zhou", "password_too_common"],
    ["the commonest in capitals", "PASSWORD123", "zhou", "password_too_common"],
    ["the commonest in full width", "１２３４５６７８９０", "zhou", "password_too_common"],
    ["one character over and over", "aaaaaaaaaaaa", "zhou", "password_too_common"],
    ["two characters over and over", "ababababababa", "zhou", "password_too_common"],
    ["three characters over and over", "abcabcabcabc", "zhou", "password_too_common"],
    ["walks over the keyboard", "1qaz2wsx3edc", "zhou", "password_too_common"],
    ["a walk up and down", "1q2w3e4r5t6y", "zhou", "password_too_common"],
    ["a walk and a number", "Qwerty!123456", "zhou", "password_too_common"],
    ["a word with signs for letters", "P@ssw0rd2027", "zhou", "password_too_common"],
    ["pinyin", "woaini5201314", "zhou", "password_too_common"],
    ["the product and a year", "Huiwu@2027", "zhou", "password_too_common"],
    ["the own name and birthday", "haiyan19870412", "hy", "password_too_common"],
    ["the own name in pinyin", "Zhouhaiyan@123", "office1", "password_too_common"],
    ["the own name", "周海燕周海燕2027年", "office1", "password_too_common"],
    ["the initials and a phone-like number", "zhy123456789", "office1", "password_too_common"],
  ])("refuses %s", (_what, password, loginName, code) => {
    expect(decidePassword(password, { loginName, displayName: "周海燕" }, 10)).toMatchObject({
      ok: false,
      refusal: { code },
    })
  })

  it.each([
    ["ten characters", "kp7-3mdx-q"],
    ["four words", "correct horse battery staple"],
    ["a word among other signs", "kx7-summer-q9v"],
    ["what a first password looks like", "bcd4-xk7m-9pqr"],
    ["Chinese", "云溪会堂二〇二七年初"],
    ["containing the login name", "zhou-2027-yunxi"],
    ["200 characters", `${"ab3d".repeat(49)}xyz!`],
  ])("accepts %s", (_what, password) => {
    expect(decidePassword(password, { loginName: "zhou", displayName: "周海燕" }, 10).ok).toBe(true)
  })
})
