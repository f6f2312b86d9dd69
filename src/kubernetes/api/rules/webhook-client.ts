/** Validation of a webhook's client config (apiserver `pkg/util/webhook/validation.go`). */
import { invalid, required, type FieldError } from "../field-error";

interface WebhookClient {
  readonly url?: string;
  readonly service?: {
    readonly namespace?: string;
    readonly name?: string;
    readonly path?: string;
    readonly port?: number;
  };
}

export function validateWebhookClient(
  client: WebhookClient | undefined,
  at: string,
  errors: FieldError[],
): void {
  const { url, service } = client ?? {};
  if ((url === undefined) === (service === undefined)) {
    errors.push(required(at, "exactly one of url or service is required"));
    return;
  }
  if (url !== undefined) validateUrl(url, `${at}.url`, errors);
  if (service === undefined) return;
  if (!service.name) errors.push(required(`${at}.service.name`, "service name is required"));
  if (!service.namespace) errors.push(required(`${at}.service.namespace`, "service namespace is required"));
  const { port = 443, path } = service;
  if (port < 1 || port > 65_535)
    errors.push(
      invalid(`${at}.service.port`, port, "port is not valid: must be between 1 and 65535, inclusive"),
    );
  if (path !== undefined && !path.startsWith("/"))
    errors.push(invalid(`${at}.service.path`, path, "must start with a '/'"));
}

function validateUrl(url: string, field: string, errors: FieldError[]): void {
  const form = "; desired format: https://host[/path]";
  const [, scheme = "", host = "", rest = ""] = /^(?:([a-z]+):\/\/)?([^/?#]*)(.*)$/i.exec(url) ?? [];
  if (scheme !== "https") {
    const text = `'https' is the only allowed URL scheme${form}`;
    errors.push(invalid(field, scheme === "" ? url : scheme, text));
  }
  if (host === "") errors.push(invalid(field, "", `host must be specified${form}`));
  if (host.includes("@")) {
    const user = host.slice(0, host.lastIndexOf("@"));
    errors.push(invalid(field, user, "user information is not permitted in the URL"));
  }
  if (rest.includes("#"))
    errors.push(invalid(field, rest.slice(rest.indexOf("#") + 1), "fragments are not permitted in the URL"));
  if (rest.includes("?"))
    errors.push(
      invalid(field, rest.slice(rest.indexOf("?") + 1), "query parameters are not permitted in the URL"),
    );
}
