import { expect, test } from "vitest"
import { smsSegments } from "@/lib/core/channels/rules"
import { shortDetail, shortText } from "@/lib/core/notices/rules/short"
import { aliyunQuery, tencentAuthorization } from "@/lib/platform/channels/sms"
import { wordsFor } from "@/lib/platform/messages"

test("signs the example of 阿里云's manual as the manual does", () => {
  const query = aliyunQuery(
    {
      SignatureMethod: "HMAC-SHA1",
      SignatureNonce: "45e25e9b-0a6f-4070-8c85-2956eda1b466",
      AccessKeyId: "testId",
      SignatureVersion: "1.0",
      Timestamp: "2017-07-12T02:42:19Z",
      Format: "XML",
      Action: "SendSms",
      Version: "2017-05-25",
      RegionId: "cn-hangzhou",
      PhoneNumbers: "15300000001",
      SignName: "阿里云短信测试专用",
      TemplateParam: '{"customer":"test"}',
      TemplateCode: "SMS_71390007",
      OutId: "123",
    },
    "testSecret",
  )
  expect(new URLSearchParams(query).get("Signature")).toBe("zJDF+Lrzhj/ThnlvIToysFRq6t4=")
})

test("signs as 腾讯云's own library does", () => {
  expect(
    tencentAuthorization(
      { account: "office", secret: "secret" },
      "sms.tencentcloudapi.com",
      '{"SignName":"云溪人大"}',
      1799800000,
    ),
  ).toBe(
    "TC3-HMAC-SHA256 Credential=office/2027-01-13/sms/tc3_request, SignedHeaders=content-type;host, Signature=e73dddeed102687901a11ed7cc3e32fa063cb1280f4346dfbb43df6fa4229f75",
  )
})

test("counts segments with the signature", () => {
  expect([1, 64, 65, 128, 129].map((length) => smsSegments(length, "云溪人大"))).toEqual([1, 1, 2, 2, 3])
})

test("a short text is whole or not there, and values are not read as fields", () => {
  expect(shortText("[姓名]：[where]", { name: "[地点]", where: "$&厅" })).toBe("[地点]：$&厅")
  expect(shortText("[姓名]：[地点]", { name: "王伟" })).toBeNull()
})

test("says how many changes did not fit", () => {
  expect(shortDetail(Array(5).fill("改".repeat(50)), wordsFor("zh-CN", "notices"))).toMatch(
    /^改{50}\n改{50}（另有 3 项）$/,
  )
})
