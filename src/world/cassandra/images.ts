/** Cassandra: a server, and a tool that lists its ring members. */
import { NO_HTTP } from "../kit/responses";
import { debian, behaviorWith, type Entry } from "../kit/entry";
import { SECOND } from "../kit/kernel";
import { timestamp } from "../kit/log-formats";
import { isOpen } from "../kit/probes";
import { behave, doesNothing, MIB, type Executable } from "../kit/runtime";
import { resolve } from "../kit/shell";

const CQL = 9042;

const ready: Executable = function* ready(call) {
  return (yield* isOpen(call, "localhost", CQL)) ? 0 : 1;
};

/** Reports the endpoints of the StatefulSet's Service as the ring's members. */
const nodetool: Executable = function* nodetool(call) {
  if (call.words[1] !== "status") return yield* doesNothing(call);
  const { name, fullName = name, dns } = call.context.sandbox;
  const names = { hosts: () => call.files.read("/etc/hosts"), dns };
  const found = yield* resolve(call.process, fullName.slice(name.length + 1) || "localhost", names);
  const addresses = found.ok ? found.value.addresses : [call.context.ip];
  const center = call.variables.get("CASSANDRA_DC") ?? "datacenter1";
  const rack = call.variables.get("CASSANDRA_RACK") ?? "rack1";
  const share = `${(Math.min(1, 2 / addresses.length) * 100).toFixed(1)}%`;
  call.out(
    `Datacenter: ${center}\n${"=".repeat(12 + center.length)}\nStatus=Up/Down\n` +
      "|/ State=Normal/Leaving/Joining/Moving\n" +
      "--  Address          Load        Tokens  Owns (effective)  Rack\n" +
      addresses
        .map((ip) => `UN  ${ip.padEnd(15)}  104.55 KiB  32      ${share.padEnd(16)}  ${rack}\n`)
        .join(""),
  );
  call.err("Kubarium: a teaching sample. The addresses come from DNS; state, load and shares are made up.\n");
  return 0;
};

const server = behaviorWith({
  startup: 12 * SECOND,
  memoryBytes: 700 * MIB,
  cpuMilli: 40,
  serving: {
    ports: [7000, 7001, 7199, CQL],
    latency: [500, 2000],
    cpuPerRequest: 300,
    handleRequest: () => NO_HTTP,
  },
  logFormat: {
    start: ({ process }) => [
      `INFO  ${timestamp(process.now)} Starting listening for CQL clients on /0.0.0.0:${CQL}`,
    ],
    stop: (at) => [`INFO  ${timestamp(at)} DRAINED`],
  },
});

export const IMAGES: readonly Entry[] = [
  {
    names: "gcr.io/google-samples/cassandra",
    tags: "any",
    base: [debian],
    size: 150 * MIB,
    tools: "debian",
    cmd: ["/run.sh"],
    programs: { "run.sh": (call) => behave(server, call), "ready-probe.sh": ready, nodetool },
  },
];
