/** Programs that exercises occasionally run on any machine. */
import { accountTools } from "../../../tools/terminal/programs/accounts";
import { gzipped } from "../../../tools/terminal/files";
import { capsh } from "../../../tools/terminal/programs/capsh";
import { easyrsa } from "../../../machine/userland/tools/openssl/easyrsa";
import { updateCaCertificates } from "../../../machine/userland/tools/openssl/trust";
import { git } from "../../../tools/terminal/programs/git";
import { htpasswd } from "../../../tools/terminal/programs/htpasswd";
import { gzip, packText, unpacked, zgrep } from "../../../tools/terminal/programs/gzip";
import { make } from "../../../tools/terminal/programs/make";
import { lsof } from "../../../tools/terminal/programs/lsof";
import { systemFacts } from "../../../tools/terminal/programs/system-facts";
import { strace } from "../../../tools/terminal/programs/strace";
import { unmodelled } from "../../../tools/terminal/programs/unmodelled";
import { bc } from "../../../machine/userland/tools/bc/bc";
import { inotifywait } from "../../../machine/userland/tools/inotifywait";
import { oneLiners } from "../../../machine/userland/tools/one-liners";
import { wrappers } from "../../../machine/userland/tools/wrappers";
import { dumpTools } from "../../../machine/userland/tools/dumps";
import { fortune } from "../../../machine/userland/tools/fortune";
import { httpd } from "../../../machine/userland/tools/httpd";
import { httping } from "../../../machine/userland/tools/httping";
import { loadTools } from "../../../machine/userland/tools/hey";
import { socat } from "../../../machine/userland/tools/socat";
import { workshopPrograms } from "../../../machine/userland/programs";
import type { ShellProgram } from "../../../machine/userland/shell/shell-io";
import { browsers } from "../../../tools/terminal/programs/xdg-open";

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
