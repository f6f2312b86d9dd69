import type { EtcdPicture } from "./etcd-types";
import type { Reader } from "./reader";

export const etcdReader: Reader<EtcdPicture> = { matters: () => true, picture: () => ({ kind: "etcd" }) };
