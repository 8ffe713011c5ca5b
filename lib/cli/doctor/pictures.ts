import { type Finding, failure, fine } from "./finding"

/** sharp is loaded only here, because it refuses to load on an x64 processor below x86-64-v2. */
export async function checkPictures(): Promise<Finding> {
  try {
    const { default: sharp } = await import("sharp")
    await sharp({ create: { width: 8, height: 8, channels: 3, background: "white" } })
      .png()
      .toBuffer()
    return fine("测试图片已生成，处理器符合要求", "a test picture was made, so the processor is recent enough")
  } catch (error) {
    return failure(
      error,
      "无法处理标志和照片。x64 处理器须支持 x86-64-v2（SSE4.2），虚拟机请选用宿主机的处理器型号；已符合的，请执行 npm ci",
      "logos and photos cannot be processed. An x64 processor must support x86-64-v2 (SSE4.2), so give a virtual machine the host's CPU type; if it does, run npm ci",
    )
  }
}
