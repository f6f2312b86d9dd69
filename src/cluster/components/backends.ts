/** Lets the API server POST to a backend from a kubeconfig, like any program in its pod. */
import { readJson } from "../../shared/data/read-json";
import { at, textIn } from "../../shared/data/record";
import { err, ok } from "../../shared/result";
import { decodeBase64 } from "../../shared/encoding/base64";
import type { OwnFiles } from "../../kubernetes/apiserver/extras/extras";
import type { Post } from "../../kubernetes/apiserver/extras/image-policy";
import { SECOND } from "../../machine/kernel/time";
import { fetchUrl, parseUrl } from "../../machine/userland/network/http";
import { goFailure } from "../../machine/userland/network/http-errors";

export function postFrom(files: OwnFiles): Post {
  // Read once, when the container starts.
  const hosts = files.read("/etc/hosts");
  const names = { hosts: () => hosts, dns: files.dns };
  return function* post(process, cluster, body) {
    const server = textIn(cluster, "server");
    const url = parseUrl(server);
    const failed = `Post "${server}?timeout=30s"`;
    if (url === undefined) return err(`${failed}: invalid URL`);
    const authority = textIn(cluster, "certificate-authority");
    const trust =
      at(cluster, "insecure-skip-tls-verify") === true
        ? "anybody"
        : authority === ""
          ? decodeBase64(textIn(cluster, "certificate-authority-data"))
          : files.read(authority);
    const headers = { "content-type": "application/json" };
    const outcome = yield* fetchUrl(
      process,
      {
        url: { ...url, path: `${url.path}?timeout=30s` },
        method: "POST",
        headers,
        body: JSON.stringify(body),
      },
      { names, timeout: 30 * SECOND, trust: trust ?? "" },
    );
    if (!outcome.ok) return err(`${failed}: ${goFailure(outcome, url)}`);
    if (outcome.status < 300) return ok(readJson(outcome.body));
    if (outcome.status === 404) return err("the server could not find the requested resource");
    return err(
      outcome.status < 500
        ? "the server rejected our request for an unknown reason"
        : 'an error on the server ("unknown") has prevented the request from succeeding',
    );
  };
}
