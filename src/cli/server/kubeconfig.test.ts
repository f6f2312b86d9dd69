import { existsSync, readFileSync, statSync } from "node:fs";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { commandOn, kubeconfigCommands, writeKubeconfig } from "./kubeconfig";

it("lets only its owner read the kubeconfig", ({ skip }) => {
  skip(process.platform === "win32", "Windows has no file modes; its temporary folder is private");
  const file = writeKubeconfig({ url: "http://127.0.0.1:8001", certificate: "PEM" }, "t0ken");
  expect(statSync(file.path).mode & 0o777).toBe(0o600);
  file.remove();
});

it.each([
  ["linux", "/tmp/a/kubeconfig", "export KUBECONFIG=/tmp/a/kubeconfig"],
  ["darwin", "/my files/kubeconfig", "export KUBECONFIG='/my files/kubeconfig'"],
  ["win32", "C:\\Ann O'Neil\\kubeconfig", "$env:KUBECONFIG = 'C:\\Ann O''Neil\\kubeconfig'"],
] as const)("quotes the path for the shell of %s", (platform, file, command) => {
  expect(commandOn(platform, kubeconfigCommands(file))).toBe(command);
});

it("writes a kubeconfig, and removes it", () => {
  const file = writeKubeconfig({ url: "http://127.0.0.1:8001", certificate: "PEM" }, "t0ken");
  const config = parse(readFileSync(file.path, "utf8"));
  const context = config.contexts[0].context;
  expect(config["current-context"]).toBe(config.contexts[0].name);
  expect(config.clusters.find((c: any) => c.name === context.cluster).cluster).toEqual({
    server: "https://127.0.0.1:8001/token/t0ken",
    "certificate-authority-data": "UEVN",
  });
  expect(config.users.find((u: any) => u.name === context.user).user).toEqual({ token: "t0ken" });
  file.remove();
  expect(existsSync(file.path)).toBe(false);
});
