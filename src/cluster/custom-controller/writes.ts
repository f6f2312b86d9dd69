/** The `k8s` methods that send a request to the API server. */
import type { ControllerMethod } from "../../shared/contracts/controller";
import { textIn } from "../../shared/data/record";
import type { Result } from "../../shared/result";
import type { ResourceDefinition } from "../../kubernetes/api/resource";
import type { Status } from "../../kubernetes/api/types";
import type { RestClient } from "../../kubernetes/client/rest-client";
import type { Task } from "../../machine/kernel/task";
import { ArgumentError, objectArgument, pathSegment, recordArgument, textArgument } from "./arguments";
import type { GuestCall } from "./sandbox";

export interface Write {
  readonly method: ControllerMethod;
  readonly kind: string;
  /** "" if it was left out. */
  readonly apiVersion: string;
  /** Ignored for a cluster-scoped kind. */
  readonly namespace: string;
  readonly name: string;
  readonly node?: string;
  /** The object of `update`, or the patch of `patch`. */
  readonly body?: object;
  send(client: RestClient, def: ResourceDefinition): Task<Result<unknown, Status>>;
}

/** @param keyNamespace "" if the reconciled kind is cluster-scoped */
export function parseWrite({ method, args }: GuestCall, keyNamespace: string): Write {
  const object = objectArgument(args[0]);
  const { kind, metadata } = object;
  const namespace = pathSegment(
    textIn(metadata, "namespace") || keyNamespace || "default",
    "metadata.namespace",
  );
  if (typeof (metadata.namespace ?? "") !== "string")
    textArgument(metadata.namespace, "the name of a namespace");
  const name = method === "create" ? textIn(metadata, "name") : pathSegment(metadata.name, "metadata.name");
  const target = { kind, apiVersion: textIn(object, "apiVersion"), namespace, name };
  const complete = ({ apiVersion, namespaced }: ResourceDefinition): typeof object => ({
    ...object,
    apiVersion,
    metadata: namespaced ? { ...metadata, namespace } : metadata,
  });
  const mergePatch =
    (body: object, subresource?: string): Write["send"] =>
    (client, def) =>
      client.patch(def, namespace, name, { type: "merge", body, subresource });

  switch (method) {
    case "create":
      return { ...target, method, send: (client, def) => client.create(def, namespace, complete(def)) };
    case "update":
      return { ...target, method, body: object, send: (client, def) => client.update(def, complete(def)) };
    case "patch": {
      const body = recordArgument(args[1], "a merge patch");
      return { ...target, method, body, send: mergePatch(body) };
    }
    case "patchStatus":
      return {
        ...target,
        method,
        send: mergePatch({ status: recordArgument(args[1], "a status") }, "status"),
      };
    case "delete":
      return { ...target, method, send: (client, def) => client.delete(def, namespace, name) };
    case "bind": {
      if (kind !== "Pod") throw new ArgumentError(`expected a Pod, got a ${kind}`);
      const node = textArgument(args[1], "the name of a node");
      const binding = {
        apiVersion: "v1",
        kind: "Binding",
        metadata: { name, namespace, ...(metadata.uid !== undefined && { uid: metadata.uid }) },
        target: { kind: "Node", name: node },
      };
      const send: Write["send"] = (client, def) =>
        client.createSubresource(def, namespace, name, "binding", binding);
      return { ...target, method, node, send };
    }
    default:
      throw new ArgumentError("unknown method");
  }
}
