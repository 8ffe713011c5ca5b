import { expect, test } from "vitest"
import { outgoingAddress, resolvesToRefused } from "@/lib/kernel/outgoing-address"

// The rule is pure: nothing here is looked up or connected to.
const verdict = (text: string): string => {
  const read = outgoingAddress(text)
  return read.ok ? "allowed" : read.refusal.code
}

test.each([
  ...["169.254.169.254", "169.254.0.23:8080", "169.254.169.254.", "2852039166", "0xa9fea9fe", "0251.0376.0251.0376"],
  ...[
    "169.254.43518",
    "１６９.２５４.１６９.２５４",
    "169。254。169。254",
    "%31%36%39.254.1.1",
    "oa.example@169.254.1.1",
  ],
  ...["[fe80::1]", "[FEBF:0:0:0:0:0:0:1]", "[::ffff:169.254.169.254]", "[::ffff:0:a9fe:a9fe]", "[::169.254.169.254]"],
  ...["[64:ff9b::a9fe:a9fe]", "[2002:a9fe:a9fe::]", "[fd00:ec2::254]", "[fd20:ce::254]", "[::]", "[ff02::1]"],
  ...["100.100.100.200", "100.96.0.96", "192.0.0.192", "168.63.129.16", "0.0.0.0", "0", "224.0.0.1", "255.255.255.255"],
  ...["metadata.google.internal", "Metadata.Google.Internal.", "metadata.tencentyun.com", "metadata", "instance-data"],
])("%s is refused", (host) => {
  expect(verdict(`http://${host}/latest`)).toBe("address_refused")
})

test.each([
  ...["127.0.0.1:8080", "localhost", "[::1]", "10.8.0.3", "192.168.1.20", "169.253.1.1", "100.100.100.201"],
  ...["[fd12:3456::1]", "[::ffff:10.0.0.1]", "oa.example.cn", "metadata.example.cn", "办公.example"],
])("%s is allowed", (host) => {
  expect(verdict(` https://${host}/hook?key=1 `)).toBe("allowed")
})

test.each([
  ["oa.example.cn/hook", "address_unreadable"],
  ["file:///etc/hosts", "address_unreadable"],
  ["http://[fe80::1%25eth0]/", "address_unreadable"],
  [`http://oa.example/${"会".repeat(300)}`, "address_unreadable"],
  ["http://user:secret@oa.example/", "address_with_password"],
])("%.40s is %s", (text, code) => {
  expect(verdict(text)).toBe(code)
})

test.each([
  [["10.0.0.1", "::1"], false],
  [["10.0.0.1", "169.254.169.254"], true],
  [["::ffff:169.254.169.254"], true],
  [["fe80::1%eth0"], true],
])("a name that resolves to %j is refused: %s", (addresses, refused) => {
  expect(resolvesToRefused(addresses.map((address) => ({ address })))).toBe(refused)
})
