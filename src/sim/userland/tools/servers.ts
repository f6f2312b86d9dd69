/** Packages that bring a machine a service. It holds its port and greets; none reads its configuration. */
import { own } from "../../../shared/own";
import type { ApiResponse } from "../../api/requests/http";
import { Future } from "../../kernel/future";
import type { Program } from "../../kernel/process";
import { SECOND } from "../../kernel/time";
import type { ShellIo } from "../shell-io";

export const UNITS = "/usr/lib/systemd/system";

interface Server {
  readonly unit: string;
  readonly program: string;
  readonly about: string;
  readonly port?: number;
  /** The title of its page, if it speaks HTTP. */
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
  apache2: web("apache2", "The Apache HTTP Server", "Apache2 Debian Default Page: It works"),
  "cri-dockerd": {
    unit: "cri-docker",
    program: "/usr/bin/cri-dockerd",
    about: "CRI Interface for Docker Application Container Engine",
  },
  lighttpd: web("lighttpd", "Lighttpd Daemon", "Welcome page"),
  nginx: web("nginx", "A high performance web server and a reverse proxy server", "Welcome to nginx!"),
  samba: { unit: "smbd", program: "/usr/sbin/smbd", about: "Samba SMB Daemon", port: 445 },
  snapd: { unit: "snapd", program: "/usr/lib/snapd/snapd", about: "Snap Daemon" },
  vsftpd: { unit: "vsftpd", program: "/usr/sbin/vsftpd", about: "vsftpd FTP server", port: 21 },
};

const fileOf = (unit: string): string => `${UNITS}/${unit}.service`;

/** Is it the service of a package that is not installed any more? */
export const isRemoved = ({ files }: ShellIo, unit: string): boolean =>
  Object.values(SERVERS).some((server) => server.unit === unit) && !files.isFile(fileOf(unit));

const programOf = ({ program, port, title }: Server): Program =>
  function* serve(process) {
    const { host } = process;
    process.commandLine = () => program;
    if (port !== undefined && host.isTaken(host.ip, port)) {
      process.output?.(`bind() to 0.0.0.0:${port} failed (98: Address already in use)`);
      process.exit(1, "Error");
    } else if (port !== undefined)
      process.listen(port, (exchange) => {
        if (title === undefined) return exchange.connection.abort();
        const own = host.disk.read("/var/www/html/index.html");
        const body = typeof own === "string" ? own : `<title>${title}</title>\n<h1>${title}</h1>\n`;
        exchange.respond({
          status: 200,
          headers: { "content-type": "text/html" },
          body,
        } satisfies ApiResponse);
      });
    yield* new Future<void>(process.kernel);
  };

/** As Debian does: what is installed is started, and starts with the machine. */
export function addService({ process: { host }, files }: ShellIo, name: string): void {
  const server = own(SERVERS, name);
  // Falco is there from the start, and waits for who wants it.
  if (name === "falco" && host.disabledUnits.delete(name)) host.startUnit(name);
  if (server === undefined) return;
  const { unit, about, program } = server;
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
