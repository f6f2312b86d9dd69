import { expect, it } from "vitest";
import { ContainerMachine } from "../../testing/harness/containers";

const machine = new ContainerMachine();
const variables = (given: Readonly<Record<string, string>>) =>
  Object.entries(given).map(([name, value]) => ({ name, value }));
const web = machine.run("php:8.3-apache", { env: variables({ WHO: "Ada" }) });

function page(text: string, query = ""): string {
  web.exec("sh", "-c", 'printf %s "$1" > /var/www/html/index.php', "-", text);
  return web.get(`/${query}`);
}

it.each([
  ["<h1><?= getenv('WHO') ?></h1>\nit's \\", "200 <h1>Ada</h1>\nit's \\"],
  [
    '<?php $a = "x"; $a .= 1 + 2 * 3; echo "$a {$a}s\\n", \'$a\\n\' . PHP_EOL; // done ?>\n!',
    "200 x7 x7s\n$a\\n\n!",
  ],
  ['<?php echo $_ENV["NONE"] ?? "no", getenv("NONE") ?: "ne", isset($_GET["a"]) ? 1 : 0;', "200 none0"],
  [
    "<?php if (1 > 2) echo 'a'; elseif (!empty('0')) { echo 'b'; } else { ?>c<?php } false or die('d'); echo 'e';",
    "200 cd",
  ],
  ["<?php http_response_code(503); echo phpversion();", "503 8.3"],
  ["<?php phpinfo();", /<h1>PHP Version 8\.3<\/h1>[^]*<td>WHO<\/td><td>Ada/],
  ["<?php foreach ($_ENV as $one) echo $one;", /^200 .* is not modelled\n$/],
  ['<?php echo "1" == "01", empty($_GET), $_SERVER["HTTP_NONE"] ?? "-";', "200 11-"],
  ["<?php echo 1.5 + 1;", /is not modelled/],
  ['<?php echo "abc" < "abd";', /is not modelled/],
  ['<?php echo $_POST["a"];', /is not modelled/],
  ['<?php echo $_SERVER["SCRIPT_NAME"];', /is not modelled/],
  ["<?php echo 'open", /is not modelled/],
  [`<?php echo ${"(".repeat(500)}1${")".repeat(500)};`, /is not modelled/],
  [`<?php echo 1${" + 1".repeat(4000)};`, /is not modelled/],
  [`<?php $a = 'a'; ${"$a .= $a;".repeat(40)}`, /is not modelled/],
])("renders page %#", (text, answer) => {
  if (typeof answer === "string") expect(page(text)).toBe(answer);
  else expect(page(text)).toMatch(answer);
});

it("escapes input with htmlspecialchars, and returns 403 without an index file", () => {
  expect(page("<?php echo htmlspecialchars($_GET['a']);", "?a=%3Cb%3E")).toBe("200 &lt;b&gt;");
  expect(machine.run("php:apache").get("/")).toMatch(/^403/);
});

it("connects to MySQL and reports login errors", () => {
  const { ip } = machine.run("mysql:8", { env: variables({ MYSQL_ROOT_PASSWORD: "right" }) });
  machine.wait(10);
  const login = (password: string): string =>
    page(`<?php $db = new mysqli("${ip}", "root", "${password}"); echo $db->connect_error ?: "in";`);
  expect(login("right")).toBe("200 in");
  expect(login("wrong")).toMatch(/^200 Access denied for user 'root'/);
  expect(page("<?php mysqli_connect('localhost') or die(mysqli_connect_error());")).toBe(
    "200 No such file or directory",
  );
});

it("runs code from the command line", () => {
  const { log, exitCode } = machine.run("php:8.2", { args: ["php", "-r", "echo 6 * 7; exit(3);"] });
  expect([log.trim(), exitCode]).toEqual(["42", 3]);
});
