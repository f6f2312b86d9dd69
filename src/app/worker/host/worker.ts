/** The worker's entry point. Each owner of the worker gets a new host. */
import type { FromWorker, Reset } from "../protocol/protocol";
import { Host, type ToHost } from "./host";

const post = (message: FromWorker): void => self.postMessage(message);

let host = new Host(post);

self.onmessage = ({ data }: MessageEvent<ToHost | Reset>) => {
  if (!("reset" in data)) return host.handle(data);
  post({ t: "reset", isReusable: host.isReusable });
  host.close();
  host = new Host(post);
};

post({ t: "alive", hasCluster: false });
