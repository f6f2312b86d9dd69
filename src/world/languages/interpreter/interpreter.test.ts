import { describe, expect, it } from "vitest";
import { ContainerMachine } from "../../../testing/harness/containers";

const machine = new ContainerMachine();
const env = [{ name: "WHO", value: "World" }];
const node = (text: string) => machine.run("node:22", { command: ["node", "-e", text], env });
const python = (text: string) => machine.run("python:3.13", { command: ["python", "-c", text], env });

/** Writes files to /app and runs a shell command there. */
function project(image: string, files: Readonly<Record<string, string>>, line: string) {
  const writes = Object.keys(files).map((name, i) => `printf %s "$${i + 1}" > ${name}`);
  const script = `mkdir -p /app/public /app/templates && cd /app && ${writes.join(" && ")} && ${line}`;
  return machine.run(image, { command: ["sh", "-c", script, "-", ...Object.values(files)], env });
}

describe("JavaScript", () => {
  it("serves a handler's response and keeps state between requests", () => {
    const server = node(`
      const http = require('http'), { hostname } = require("node:os");
      let count = 0 // so far
      const www = http.createServer(handler)
        .listen(process.env.PORT || 8080, () => console.log("on %d", www.address().port))
      function handler(req, res) {
        if (req.url === "/health") { res.writeHead(count > 1 ? 500 : 200); return res.end(); }
        count++;
        res.setHeader("X-Version", 2);
        res.end(\`Hello \${process.env.WHO} \` + count + " from " + hostname());
      }`);
    expect(server.log).toBe("on 8080\n");
    expect(server.get(":8080/")).toBe(`200 Hello World 1 from ${server.name}`);
    expect(server.headers(":8080/")["x-version"]).toBe("2");
    expect(server.get(":8080/health")).toContain("500");
  });

  it("serves Express routes and static files after npm start", () => {
    const app = `import express from "express";
      const app = express();
      app.use(express.static(__dirname + "/public"));
      app.get("/pets/:name", async (req, res) => res.status(200).json({ name: req.params.name, all: [1, true] }));
      app.get("/exit", (req, res) => { process.exit(3); });
      app.get("/odd", (req, res) => res.send(Math.random()));
      app.listen(3000);`;
    const files = {
      "app.js": app,
      "package.json": '{"scripts":{"start":"node app"}}',
      "public/index.html": "Hi",
    };
    const server = project("node:22", files, "npm install && npm start");
    expect(server.get(":3000/")).toBe("200 Hi");
    expect(server.get(":3000/pets/ada")).toBe('200 {"name":"ada","all":[1,true]}');
    expect(server.get(":3000/none")).toContain("404");
    expect(server.get(":3000/odd")).toContain("is not modelled");
    server.get(":3000/exit");
    machine.wait(1);
    expect(server.exitCode).toBe(3);
  });

  it("exits when the event loop is empty or a file is missing", () => {
    const short = node("console.log(1 + 2 * 3, '1' + 1)");
    expect([short.log, short.exitCode]).toEqual(["7 11\n", 0]);
    expect(node("require('fs').readFileSync('/etc/app.conf')").exitCode).toBe(1);
    expect(node("try { require('fs').readFileSync('/no') } catch (e) { console.log('none') }").log).toBe(
      "none\n",
    );
  });
});

describe("JavaScript file callbacks", () => {
  it("passes Node's error to the callback, and supports a busy loop afterwards", () => {
    const run = node(`require("fs").writeFile("/root/no/such", Date.now().toString(), (err) => {
      if (err) console.error(err);
      while (true) {}
    }); console.log("first")`);
    expect(run.log).toContain(
      "first\n[Error: ENOENT: no such file or directory, open '/root/no/such'] {\n  errno: -2,",
    );
    expect(run.exitCode).toBeUndefined();
  });

  it("reads back a written file", () => {
    const run = node(`const fs = require("fs");
      fs.writeFile("/tmp/a", "one", () => fs.readFile("/tmp/a", "utf8", (err, text) => console.log(err, text)));
      fs.readFile("/tmp/b", (err) => console.log(err.code))`);
    expect([run.log, run.exitCode]).toEqual(["ENOENT\nnull one\n", 0]);
  });
});

describe("Python", () => {
  const app = `from flask import Flask, jsonify, request, render_template
import os, socket
app = Flask(__name__)
hits = 0

@app.route("/")
def hello():
    """The first page."""
    global hits
    hits += 1
    text = "{} {name}" \\
           " %d"
    return text.format("Hello", name=os.getenv("WHO", "you")) % hits + f" on {socket.gethostname()}"

@app.get("/pets/<name>")
def pet(name):
    if name == "ada": return jsonify(name=name, age=request.args.get("age"))
    elif not name.startswith("b"):
        return "who?", 404
    return render_template("pet.html", name=name.upper())

if __name__ == "__main__":
    app.run(host=os.environ.get("HOST", "127.0.0.1"))
`;
  const files = { "app.py": app, "templates/pet.html": "<p>{{ name }}</p>" };

  it.each([
    "pip install flask && HOST=0.0.0.0 python app.py",
    "flask run --host=0.0.0.0",
    "python -m flask --app app run -h 0.0.0.0",
    "gunicorn -b :5000 app:app",
  ])("serves Flask routes: %s", (line) => {
    const server = project("python:3.13", files, line);
    expect(server.get(":5000/")).toBe(`200 Hello World 1 on ${server.name}`);
    expect(server.get(":5000/pets/ada")).toContain('{"name":"ada","age":null}');
    expect(server.get(":5000/pets/bob")).toBe("200 <p>BOB</p>");
    expect(server.get(":5000/pets/cy")).toContain("404");
    expect(server.log).toContain('"GET /pets/cy HTTP/1.1" 404 -');
  });

  it("binds Flask to loopback by default", () => {
    const server = project("python:3.13", files, "python app.py");
    expect(server.get(":5000/")).not.toContain("Hello");
    expect(server.exec("curl", "-s", "localhost:5000").output).toContain("Hello World 1");
  });

  it("supports http.server", () => {
    const server = python(`from http.server import HTTPServer, BaseHTTPRequestHandler
from datetime import datetime
class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(bytes(datetime.now().strftime("It is %Y at ") + self.path, "utf-8"))
try:
    HTTPServer(("", 80), Handler).serve_forever()
except KeyboardInterrupt:
    pass`);
    expect(server.get(":80/here")).toBe("200 It is 2026 at /here");
  });
});

describe("short Python scripts", () => {
  it.each([
    ["print(6/2, 7/2, 7//2, 1.5 + 1.5, 2 * 3, -2.0, 7.0 // 2)", "3.0 3.5 3 3.0 6 -2.0 3.0\n", 0],
    [
      "print(-7 % 3, -7 // 2, 6/2 == 3, int(7/2), float('4'), 0.1 + 0.2)",
      "2 -4 True 3 4.0 0.30000000000000004\n",
      0,
    ],
    [
      "print(1/100000, 100000000.0 * 100000000, f'{4/2}', '%d %s' % (7/2, 4/2))",
      "1e-05 1e+16 2.0 3 2.0\n",
      0,
    ],
    ["import json; print(json.dumps([4/2]))", "[2.0]\n", 0],
    ["print(1/0)", "ZeroDivisionError: division by zero\n", 1],
    ["try:\n  int('x')\nexcept ValueError:\n  print('no number')", "no number\n", 0],
    ["raise Exception('no')", "Exception: no\n", 1],
    ["raise SystemExit(4)", "", 4],
    ["import socket; raise socket.timeout('late')", "socket.timeout: late\n", 1],
    ["try:\n  1/0\nexcept KeyboardInterrupt:\n  pass", "ZeroDivisionError: division by zero\n", 1],
    ["try:\n  1/0\nexcept (KeyError, Exception) as e:\n  pass", "", 0],
    ["exit(6/2)", "3.0\n", 1],
    ["print(len([0] * 3), len([0, 1] * 3 * 2))", "3 12\n", 0],
    ["import os; os.environ['NO']", "KeyError: 'NO'\n", 1],
    ["exit(not (1 == 1) or 3)", "", 3],
    ["import os, random\nfrom math import pi\nif os.environ['WHO'] == 'x': os._exit(2)", "", 0],
    [
      "if 1 > 2: pass\nelif 0.0: pass\nelse:\n  print('no; not', 1 + 2 * 3, True)\n  quit(42)",
      "no; not 7 True\n",
      42,
    ],
  ])("%s", (text, log, code) => {
    const ran = python(text);
    expect([ran.log.replace(/^Traceback.*\n/, ""), ran.exitCode]).toEqual([log, code]);
  });

  it("delays output that follows a sleep", () => {
    const slow = python("import time; print('begun'); time.sleep(14.5); print('done')");
    expect([slow.log, slow.exitCode]).toEqual(["begun\n", undefined]);
    machine.wait(5);
    expect([slow.log, slow.exitCode]).toEqual(["begun\ndone\n", 0]);
  });

  it("reads piped stdin", () => {
    const line = `printf 'a\\nb' | python -c 'import sys; print(sys.stdin.readlines()[0] + "!")'`;
    expect(project("python:3.13", { none: "" }, line).log).toBe("a\n!\n");
    const counts = "python -c 'import sys; print(len(sys.stdin.read()))'";
    expect(project("python:3.13", { none: "" }, `printf a | ${counts}`).log).toBe("1\n");
  });

  it.each([
    "timeout 2 python -c 'while True: pass'",
    `python -c 'x = "a" * 10 ** 8'`,
    `timeout 2 python -c 'import time\nx = "a" * 10 ** 8\nwhile True: time.sleep(1)'`,
  ])("releases CPU and memory on exit: %s", (line) => {
    const after = project("python:3.13", { none: "" }, `${line}; sleep 999`);
    expect(after.cpuMilli).toBeLessThan(10);
    expect(after.memoryBytes).toBeLessThan(2_000_000);
  });

  it.each([
    "import requests; requests.get('http://web')",
    "import time; time.sleep(5); open('/tmp/ready', 'w')",
    'print("open',
    "if True:\n  x = 1\n    y = 2",
  ])("falls back to a stand-in for unsupported code: %s", (text) => {
    expect(python(text).log).toBe("listening\n");
  });
});

it("fails when a program exits with an error", () => {
  const python3 = python('import socket, sys\nprint("a", 1, sep="-", end="!\\n")\nsys.exit("no DB")');
  expect([python3.log, python3.exitCode]).toEqual(["a-1!\nno DB\n", 1]);
  expect(node("console.log('failing'); process.exitCode = 3").exitCode).toBe(3);
});

it("supports block scope, and distinguishes null from undefined", () => {
  expect(node("let x = 1; if (true) { let x = 2 } console.log(x, null === undefined)").log).toBe("1 false\n");
});

it("does not evaluate constructs whose semantics differ between languages", () => {
  for (const line of [
    'if []: print("full")',
    "print(9007199254740991 * 3)",
    'print("\\u00e9")',
    "print(-2 ** 2)",
  ])
    expect(python(`import socket\nh = socket.gethostname()\n${line}`).log).toBe("listening\n");
});

it("supports string repetition, exponentiation and appending to lists", () => {
  const done = python('a = [1]\na.append("ab" * 2)\nprint(len(a), a[1], 2 * 3 ** 2, len("x" * 10 ** 6))');
  expect([done.log, done.exitCode]).toEqual(["2 abab 18 1000000\n", 0]);
});

it("does not crash on a response with a recursive toString", () => {
  const server = node(
    'require("http").createServer((q, r) => { r.toString = r.end; r.end("" + r) }).listen(80)',
  );
  expect(server.get(":80/")).toContain("is not modelled");
});

it("runs recurring tasks", () => {
  const ticks = node(
    "let n = -1; setInterval(() => { console.log(++n); if (n === 2) process.exit(4) }, 1000)",
  );
  const sums = python(
    "import time\nn = 0\nwhile True:\n  for i in range(1, 3): n += i\n  print(n)\n  time.sleep(1)",
  );
  machine.wait(5);
  expect([ticks.log, ticks.exitCode]).toEqual(["0\n1\n2\n", 4]);
  expect(sums.log).toMatch(/^3\n6\n9\n/);
  const spinning = python("while True: pass");
  expect([spinning.log, spinning.exitCode]).toEqual(["", undefined]);
});

it.each([
  "console.log('begun'); require('redis').createClient()",
  "for (;;) {}",
  "const f = () => f(); f()",
  "const f = (t) => f(t + t); f('x'.constructor)",
  `console.log(${"(".repeat(5000)}1)`,
  `console.log(1)${".a".repeat(5000)}`,
  `s = "aaaaaaaaaaaaaaa"; ${"s = s + s;".repeat(16)} console.log(${"s,".repeat(600)} s)`,
  "const a = {}; a.a = a; console.log(JSON.stringify(a))",
])("runs a stand-in for an unsupported program: %#", (text) => {
  const { log, exitCode } = node(text);
  expect([log, exitCode]).toEqual(["listening\n", undefined]);
});
