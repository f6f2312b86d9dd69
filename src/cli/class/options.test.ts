import { describe, expect, it } from "vitest";
import { localNetworks, chooseListenHost } from "../server/class/network";
import { parseClassOptions } from "./options";

const USERS = { NATS_TEACHER: "teacher:chalk", NATS_STUDENT: "student:a:b" };
const parse = (line: string, environment = {}) =>
  parseClassOptions(line === "" ? [] : line.split(" "), false, environment);

describe("class options", () => {
  it.each([
    ["", { port: 4173, open: false }],
    ["--port 0 --open", { port: 0, open: true }],
    ["--host 192.168.1.5", { port: 4173, open: false, host: "192.168.1.5" }],
    ["--address https://A.example.org/", { port: 4173, open: false, address: "https://a.example.org" }],
    ["--new-key", { port: 4173, open: false, renewsKey: true }],
    ["--help", "help"],
  ])("parses %j", (line, value) => {
    expect(parse(line)).toEqual({ ok: true, value });
  });

  it.each([
    ["--port 65535", "port must be an integer from 0 to 65534"],
    ["--host my-laptop", "host must be an address of this machine"],
    ["--address example.org", "address must be a URL"],
    ["--address https://a.example.org/class", "without a path"],
    ["--address ftp://a.example.org", "address must be a URL"],
    ["--prot 80", "--prot"],
    ["now", "now"],
  ])("rejects %s", (line, message) => {
    expect(parse(line)).toEqual({ ok: false, error: expect.stringContaining(message) });
  });
});

describe("a class over NATS", () => {
  it("reads the NATS credentials from the environment", () => {
    const nats = {
      server: "wss://nats.example.org",
      room: "room-7",
      isNamed: true,
      teacher: { user: "teacher", password: "chalk" },
      student: { user: "student", password: "a:b" },
    };
    const value = { port: 4173, open: false, nats };
    expect(parse("--nats wss://nats.example.org --room room-7", USERS)).toEqual({ ok: true, value });
    const [a, b] = [1, 2].map(() => JSON.stringify(parse("--nats ws://127.0.0.1:8443", USERS)));
    expect(a).not.toBe(b);
  });

  it.each([
    ["--nats 127.0.0.1:4222", USERS, "must be a WebSocket URL"],
    ["--nats ws://127.0.0.1 --room a.b", USERS, "room may contain only"],
    ["--nats ws://127.0.0.1", {}, "NATS_TEACHER and NATS_STUDENT"],
    ["--nats ws://127.0.0.1", { ...USERS, NATS_STUDENT: "student" }, "USER:PASSWORD"],
    ["--nats ws://127.0.0.1 --room a --new-key", USERS, "choose another --room"],
    ["--room a", USERS, "--room requires --nats"],
  ])("refuses %s", (line, environment, message) => {
    expect(parse(line, environment)).toEqual({ ok: false, error: expect.stringContaining(message) });
  });
});

describe("local networks", () => {
  const at = (address: string, internal = false, family: "IPv4" | "IPv6" = "IPv4") => [
    { address, family, internal },
  ];

  it("lists private networks, physical before virtual", () => {
    const found = localNetworks({
      lo: at("127.0.0.1", true),
      docker0: at("172.17.0.1"),
      eth0: at("203.0.113.7"),
      wlan0: [...at("fe80::1", false, "IPv6"), ...at("192.168.1.5")],
      eth1: at("169.254.3.4"),
    });
    expect(found).toEqual([
      { name: "wlan0", address: "192.168.1.5" },
      { name: "docker0", address: "172.17.0.1" },
    ]);
  });

  it.each(["VMware Network Adapter VMnet8", "VirtualBox Host-Only Network", "Tailscale", "bridge100"])(
    "ranks the virtual network %s of Windows or macOS last",
    (name) => {
      const addresses = [{ address: "192.168.1.5", family: "IPv4", internal: false }] as const;
      const found = localNetworks({ [name]: [...addresses], "Wi-Fi": [...addresses] });
      expect(found.map((network) => network.name)).toEqual(["Wi-Fi", name]);
    },
  );

  it("chooses a listen address unless one is configured", () => {
    const [wifi, other] = [
      { name: "wlan0", address: "192.168.1.5" },
      { name: "eth0", address: "10.0.0.5" },
    ];
    const asked = { host: undefined, address: undefined };
    expect(chooseListenHost(asked, [wifi])).toEqual({ host: "192.168.1.5" });
    const { host, advice } = chooseListenHost(asked, [wifi, other]);
    expect([host, advice]).toEqual(["192.168.1.5", expect.stringContaining("10.0.0.5 (eth0)")]);
    expect(chooseListenHost({ ...asked, host: "10.0.0.5" }, [wifi])).toEqual({ host: "10.0.0.5" });
    expect(chooseListenHost({ ...asked, address: "https://a.example.org" }, [wifi])).toEqual({
      host: "127.0.0.1",
    });
    expect(chooseListenHost(asked, [])).toEqual({
      host: "127.0.0.1",
      advice: expect.stringContaining("not on a local network"),
    });
  });
});
