/**
 * Packages that install a service. It only listens on its ports and sends a greeting, ignoring other configuration.
 */
import { own } from "../../../shared/data/own";
import type { ApiResponse } from "../../../shared/http/http";
import { Future } from "../../kernel/future";
import type { Program } from "../../kernel/process";
import { SECOND } from "../../kernel/time";
import type { ShellIo } from "../shell/shell-io";
import { installedUnit } from "../../world";

export const UNITS = "/usr/lib/systemd/system";

interface Server {
  readonly unit: string;
  readonly program: string;
  readonly about: string;
  readonly port?: number;
  /** The config file whose `Listen` directives set the ports. */
  readonly portsFile?: string;
  /** The default page title, for HTTP servers. */
  readonly title?: string;
}

const web = (unit: string, about: string, title: string): Server => ({
  unit,
  program: `/usr/sbin/${unit}`,
  about,
  port: 80,
  title,
});

export const SERVERS: Readonly<Record<string, Server>> = {
  apache2: {
    ...web("apache2", "The Apache HTTP Server", "Apache2 Debian Default Page: It works"),
    portsFile: "/etc/apache2/ports.conf",
  },
  "cri-dockerd": {
    unit: "cri-docker",
    program: "/usr/bin/cri-dockerd",
    about: "CRI Interface for Docker Application Container Engine",
  },
  lighttpd: web("lighttpd", "Lighttpd Daemon", "Welcome page"),
  nginx: web("nginx", "A high performance web server and a reverse proxy server", "Welcome to nginx!"),
  openlitespeed: {
    ...web("lshttpd", "OpenLiteSpeed HTTP Server", "Welcome"),
    program: "/usr/local/lsws/bin/lshttpd",
    port: 8088,
  },
  samba: { unit: "smbd", program: "/usr/sbin/smbd", about: "Samba SMB Daemon", port: 445 },
  snapd: { unit: "snapd", program: "/usr/lib/snapd/snapd", about: "Snap Daemon" },
  vsftpd: { unit: "vsftpd", program: "/usr/sbin/vsftpd", about: "vsftpd FTP server", port: 21 },
};

const fileOf = (unit: string): string => `${UNITS}/${unit}.service`;

/** Whether the unit belongs to a package that has been removed. */
export const isRemoved = ({ files }: ShellIo, unit: string): boolean =>
  Object.values(SERVERS).some((server) => server.unit === unit) && !files.isFile(fileOf(unit));

/** Parses `Listen` directives. `<IfModule>` blocks are skipped, because no modules are loaded. */
const addressesIn = (text: string): readonly string[] =>
  Array.from(
    text.replaceAll(/<IfModule[^]*?<\/IfModule>/g, "").matchAll(/^[ \t]*Listen +((?:\S+:)?\d+)/gm),
    ([, address = ""]) => address,
  );

const programOf = ({ program, port, portsFile, title }: Server): Program =>
  function* serve(process) {
    const { host } = process;
    process.commandLine = () => program;
    const text = portsFile === undefined ? undefined : host.disk.read(portsFile);
    const addresses = typeof text === "string" ? addressesIn(text) : port === undefined ? [] : [`${port}`];
    const ports = new Set(addresses.map((address) => Number(address.split(":").at(-1))));
    const taken = [...ports].find((one) => host.isTaken(host.ip, one));
    if (taken !== undefined) {
      process.output?.(`bind() to 0.0.0.0:${taken} failed (98: Address already in use)`);
      process.exit(1, "Error");
    } else
      for (const one of ports)
        process.listen(
          one,
          (exchange) => {
            if (title === undefined) return exchange.connection.abort();
            const own = host.disk.read("/var/www/html/index.html");
            const body = typeof own === "string" ? own : `<title>${title}</title>\n<h1>${title}</h1>\n`;
            exchange.respond({
              status: 200,
              headers: { "content-type": "text/html" },
              body,
            } satisfies ApiResponse);
          },
          undefined,
          addresses,
        );
    yield* new Future<void>(process.kernel);
  };

/** Starts and enables a package's service on installation, as Debian does. */
export function addService({ process: { host }, files }: ShellIo, name: string): void {
  const server = own(SERVERS, name);
  if (installedUnit(name) !== undefined && host.disabledUnits.delete(name)) host.startUnit(name);
  if (server === undefined) return;
  const { unit, about, program, port, portsFile } = server;
  if (portsFile !== undefined && !files.isFile(portsFile))
    files.write(portsFile, `Listen ${port}\n\n<IfModule ssl_module>\n\tListen 443\n</IfModule>\n`);
  files.write(
    fileOf(unit),
    `[Unit]\nDescription=${about}\n\n[Service]\nExecStart=${program}\nRestart=always\n`,
  );
  if (!host.units.includes(unit))
    host.addUnit({ name: unit, program: programOf(server), restartDelay: 10 * SECOND });
  host.disabledUnits.delete(unit);
  host.startUnit(unit);
}

export function removeService({ process: { host }, files }: ShellIo, name: string): void {
  const unit = own(SERVERS, name)?.unit;
  if (unit === undefined) return;
  host.stopUnit(unit);
  host.disabledUnits.add(unit);
  files.remove(fileOf(unit));
}
