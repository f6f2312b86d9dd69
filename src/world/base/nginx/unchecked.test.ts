import { expect, it } from "vitest";
import { ContainerMachine } from "../../../testing/harness/containers";

const machine = new ContainerMachine();

/** The settings that nginx reports at its start. */
function disclosed(server: string, main: string): readonly string[] {
  const subjects: string[] = [];
  machine.kernel.onModelGap = (_, { kind, subject }) => {
    if (kind === "setting") subjects.push(subject);
  };
  const web = machine.run("nginx:1.27", {
    command: ["sh", "-c", "printenv CONF > /etc/nginx/nginx.conf; exec nginx -g 'daemon off;'"],
    env: [{ name: "CONF", value: `${main} events {} http { server { ${server} } }` }],
  });
  web.stop();
  return subjects;
}

// nginx 1.22.1 refuses each of these.
it.each([
  ["", "daemon off;", "daemon ×2"],
  ["root /a; root /b;", "", "root ×2"],
  ["gzip on; gzip on;", "", "gzip ×2"],
  ["location / { root /a; alias /b; }", "", "root ×2"],
  ["location / { } location ^~ / { }", "", "location / ×2"],
  ["listen 80; listen 80;", "", "listen 80 ×2"],
  ["listen 80 default_server; } server { listen 80 default_server;", "", "listen 80 default_server ×2"],
  ["listen 80 default_sever;", "", "listen default_sever"],
  ["listen 443 ssl;", "", "listen ssl"],
  ["client_max_body_size 10MB;", "", "client_max_body_size 10MB"],
  ["location ~ *.html { }", "", "location ~ *.html"],
])("discloses that it starts with %j %j", (server, main, subject) => {
  expect(disclosed(server, main)).toEqual([subject]);
});

it("discloses nothing about valid repetitions and parameters", () => {
  // The real image defines the log format `main`, and its model does not.
  const server = `listen 80 default_server backlog=9; listen [::]:80 default_server; index a; index b;
    access_log /dev/stdout main; access_log /dev/stdout combined; client_max_body_size 10M; root /a;
    location / { root /b; } location = / { } location ~ a { } location ~ a { } } server { listen 80;`;
  expect(disclosed(server, "")).toEqual([]);
});
