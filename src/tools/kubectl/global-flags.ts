/** Global flags, accepted by every kubectl command. */
import type { Flag } from "./cli/command";
import { completeContexts } from "./complete/contexts";
import { completeNamespaces } from "./complete/objects";

export const GLOBAL_FLAGS: readonly Flag[] = [
  { name: "as", type: "string", help: "User to impersonate." },
  { name: "as-group", type: "array", help: "Group to impersonate; may be repeated." },
  { name: "as-uid", type: "string", help: "UID to impersonate." },
  { name: "as-user-extra", type: "array", help: "Extra user attribute to impersonate; may be repeated." },
  { name: "cache-dir", type: "string", help: "Directory of the discovery cache." },
  { name: "certificate-authority", type: "string", help: "Path to the CA certificate." },
  { name: "client-certificate", type: "string", help: "Path to the client certificate." },
  { name: "client-key", type: "string", help: "Path to the client key." },
  {
    name: "cluster",
    type: "string",
    help: "The kubeconfig cluster to use.",
    complete: completeContexts("clusters"),
  },
  {
    name: "context",
    type: "string",
    help: "The kubeconfig context to use.",
    complete: completeContexts("contexts"),
  },
  { name: "disable-compression", type: "bool", help: "Disable response compression." },
  { name: "insecure-skip-tls-verify", type: "bool", help: "Do not check the server's certificate." },
  { name: "kubeconfig", type: "string", help: "The kubeconfig file." },
  { name: "kuberc", type: "string", help: "Path to the preferences file. KUBERC=off disables it." },
  { name: "log-flush-frequency", type: "duration", default: "5s", help: "How often logs are flushed." },
  { name: "match-server-version", type: "bool", help: "Fail if the client and server versions differ." },
  {
    name: "namespace",
    short: "n",
    type: "string",
    help: "Namespace of the command.",
    complete: completeNamespaces,
  },
  { name: "password", type: "string", help: "Password for basic authentication." },
  { name: "profile", type: "string", default: "none", help: "Profile to capture." },
  { name: "profile-output", type: "string", default: "profile.pprof", help: "Output file for the profile." },
  {
    name: "request-timeout",
    type: "string",
    default: "0",
    help: "Timeout per request, such as 1s, 2m or 3h; 0 for none.",
  },
  { name: "server", short: "s", type: "string", help: "Address of the API server." },
  { name: "tls-server-name", type: "string", help: "Server name for certificate verification." },
  { name: "token", type: "string", help: "Bearer token." },
  {
    name: "user",
    type: "string",
    help: "The kubeconfig user to use.",
    complete: completeContexts("users"),
  },
  { name: "username", type: "string", help: "Name for basic authentication." },
  { name: "v", short: "v", type: "int", help: "Log verbosity." },
  { name: "vmodule", type: "string", help: "Log verbosity per source file." },
  { name: "warnings-as-errors", type: "bool", help: "Treat server warnings as errors." },
];
