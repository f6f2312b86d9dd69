/** Programs that exercises occasionally run on any machine. */
import { accountTools } from "../../sim/terminal/programs/accounts";
import { gzipped } from "../../sim/terminal/files";
import { capsh } from "../../sim/terminal/programs/capsh";
import { easyrsa } from "../../sim/userland/tools/openssl/easyrsa";
import { updateCaCertificates } from "../../sim/userland/tools/openssl/trust";
import { git } from "../../sim/terminal/programs/git";
import { htpasswd } from "../../sim/terminal/programs/htpasswd";
import { gzip, packText, unpacked, zgrep } from "../../sim/terminal/programs/gzip";
import { make } from "../../sim/terminal/programs/make";
import { lsof } from "../../sim/terminal/programs/lsof";
import { systemFacts } from "../../sim/terminal/programs/system-facts";
import { strace } from "../../sim/terminal/programs/strace";
import { unmodelled } from "../../sim/terminal/programs/unmodelled";
import { bc } from "../../sim/userland/tools/bc/bc";
import { inotifywait } from "../../sim/userland/tools/inotifywait";
import { oneLiners } from "../../sim/userland/tools/one-liners";
import { wrappers } from "../../sim/userland/tools/wrappers";
import { dumpTools } from "../../sim/userland/tools/dumps";
import { fortune } from "../../sim/userland/tools/fortune";
import { httpd } from "../../sim/userland/tools/httpd";
import { httping } from "../../sim/userland/tools/httping";
import { loadTools } from "../../sim/userland/tools/hey";
import { socat } from "../../sim/userland/tools/socat";
import { workshopPrograms } from "../../sim/userland/programs";
import type { ShellProgram } from "../../sim/userland/shell/shell-io";
import { browsers } from "../../sim/terminal/programs/xdg-open";

workshopPrograms.provide(
  new Map<string, ShellProgram>([
    ...accountTools,
    ...browsers,
    ...dumpTools,
    ...systemFacts,
    ...oneLiners,
    ...wrappers,
    ["bc", bc],
    ["easyrsa", easyrsa],
    ["fortune", fortune],
    ["capsh", capsh],
    ["git", git],
    ["htpasswd", htpasswd],
    ["gunzip", gzip],
    ["gzip", gzip],
    ...loadTools,
    ["httpd", httpd],
    ["httping", httping],
    ["inotifywait", inotifywait],
    ["lsof", lsof],
    ["make", make],
    ["socat", socat],
    ["strace", strace],
    ["update-ca-certificates", updateCaCertificates],
    ["zcat", gzip],
    ["zgrep", zgrep],
    ...unmodelled,
  ]),
);
gzipped.provide({ pack: packText, unpack: unpacked });
