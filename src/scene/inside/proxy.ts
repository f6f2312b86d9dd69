import type { ProxyPicture } from "./proxy-types";
import type { Reader } from "./reader";

export const proxyReader: Reader<ProxyPicture> = { matters: () => true, picture: () => ({ kind: "proxy" }) };
