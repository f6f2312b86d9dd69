/** Tomcat: serves static pages from `webapps`. Does not execute dynamic pages. */
import { html } from "../kit/responses";
import { debian, behaviorWith, type Entry } from "../kit/entry";
import { SECOND } from "../kit/kernel";
import {
  behave,
  MIB,
  versionOf,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
} from "../kit/runtime";
import { dateText, unixTime } from "../kit/shell";
import { findPage } from "../kit/site";

const HOME = "/usr/local/tomcat";
const APPLICATIONS = `${HOME}/webapps`;
const SETTINGS = `${HOME}/conf/server.xml`;
const INDEX = ["index.html", "index.htm", "index.jsp"];
const WELCOME =
  "<html>\n<head><title>Apache Tomcat</title></head>\n" +
  "<body><h2>If you're seeing this, you've successfully installed Tomcat. Congratulations!</h2></body>\n</html>\n";

const version = ({ context }: Call): string => versionOf(context, "11.0.15");

function handleRequest({ path }: ProgramRequest, call: Call): ProgramResponse {
  const { files } = call;
  const [, first = ""] = path.split("/");
  const isOwn = first !== "" && files.isFolder(`${APPLICATIONS}/${first}`);
  const found = findPage(files, isOwn ? APPLICATIONS : `${APPLICATIONS}/ROOT`, path, INDEX);
  if (found.kind === "slash") return { status: 302, headers: { location: `${path}/` }, body: "" };
  if (found.kind === "page")
    return { status: 200, headers: { "content-type": found.type ?? "text/html" }, body: found.text };
  const archive = [first, "ROOT"].find((name) => files.isFile(`${APPLICATIONS}/${name}.war`));
  if (archive !== undefined) return html(`${archive}.war is deployed; what it answers is not modelled\n`);
  const title = "HTTP Status 404 – Not Found";
  return html(
    `<!doctype html><html><title>${title}</title><h1>${title}</h1><h3>Apache Tomcat/${version(call)}</h3></html>`,
    404,
  );
}

const catalina: Executable = (call) => {
  const [connector = "", portText = 8080] =
    /<Connector\s[^>]*?port="(\d+)"[^>]*/.exec(call.files.read(SETTINGS) ?? "") ?? [];
  const port = Number(portText);
  const said = [
    `Server version name:   Apache Tomcat/${version(call)}`,
    `Starting ProtocolHandler ["http-nio-${port}"]`,
    "Server startup in [1500] milliseconds",
  ];
  const start = ({ process }: Call): readonly string[] =>
    said.map((line) => `${dateText(unixTime(process.wallTime), "%d-%b-%Y %T")}.000 INFO [main] ${line}`);
  const serving = {
    ports: [port],
    addresses: [/\saddress="([^"]*)"/.exec(connector)?.[1]],
    onlyTcp: true,
    latency: [1000, 4000],
    cpuPerRequest: 1000,
    handleRequest,
  } as const;
  const onTerm = { kind: "drain", code: 143 } as const;
  return behave(
    behaviorWith({ startup: 1.5 * SECOND, memoryBytes: 80 * MIB, serving, onTerm, logFormat: { start } }),
    call,
  );
};

/** @param welcome the folder with the welcome page; since 8.5 it is outside `webapps`, so a new server returns 404 */
const tomcat = (tags: string, welcome: string): Entry => ({
  names: "tomcat",
  tags,
  base: [debian],
  size: 190 * MIB,
  tools: "debian with curl",
  more: ["ps", "wget"],
  env: { CATALINA_HOME: HOME },
  folder: HOME,
  home: APPLICATIONS,
  exposes: [8080],
  files: {
    [`${welcome}/ROOT/index.jsp`]: WELCOME,
    [SETTINGS]:
      '<Server>\n  <Service name="Catalina">\n    <Connector port="8080" />\n  </Service>\n</Server>\n',
  },
  cmd: ["catalina.sh", "run"],
  programs: { "catalina.sh": catalina },
});

export const IMAGES: readonly Entry[] = [
  tomcat("6.0 7.0 8.0", APPLICATIONS),
  tomcat("*", `${APPLICATIONS}.dist`),
];
