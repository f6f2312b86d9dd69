import { expect, it } from "vitest";
import { TestTerminal } from "../../../../tools/terminal/test-terminal";

const terminal = new TestTerminal();
terminal.write("/root/pods", "NAME READY RESTARTS\nweb-a 1/1 2\nweb-b 0/1 5\ndb-0 1/1 0\n");
terminal.write("/root/users", "root:0:/root\njane:1000:/home/jane\n");

it.each([
  ["'{print $1}' pods", "NAME\nweb-a\nweb-b\ndb-0\n"],
  ["'NR>1 {print $1,$3}' pods", "web-a 2\nweb-b 5\ndb-0 0\n"],
  ["'/^web/ {n+=$3} END {print n, NR}' pods", "7 4\n"],
  ["'NR==2' pods", "web-a 1/1 2\n"],
  ["-F: '{print $NF \" of \" $1}' users", "/root of root\n/home/jane of jane\n"],
  ["-F: -v id=1000 '$2==id {print $1}' users", "jane\n"],
  ['\'BEGIN {FS=":"; OFS="-"} {$2="x"; print}\' users', "root-x-/root\njane-x-/home/jane\n"],
  ['\'BEGIN {printf "%05.1f|%-4s|%d\\n", 3.14159, "ab", "42x"}\'', "003.1|ab  |42\n"],
  ['\'NR>1 {split($2,a,"/"); if (a[1]<a[2]) print $1 " is not ready"}\' pods', "web-b is not ready\n"],
  ["'NR>1 {count[substr($1,1,2)]++} END {for (k in count) print k, count[k]}' pods", "we 2\ndb 1\n"],
  ["'{gsub(/[0-9]+/,\"#\"); print}' pods", "NAME READY RESTARTS\nweb-a #/# #\nweb-b #/# #\ndb-# #/# #\n"],
  ["'$3>1 && !/b/ {print toupper($1)}' pods", "NAME\n"],
  ['\'NR>1 {print ($3 > 3 ? "many" : "few")}\' pods', "few\nmany\nfew\n"],
  ["'/web-a/,/web-b/ {print length($1)}' pods", "5\n5\n"],
  ["'BEGIN {for (i=1;i<=3;i++) s = s i; print s; exit 3}'", "123\n"],
  ["'BEGIN {while (i<3) {i++; if (i==2) continue; print i}}'", "1\n3\n"],
  ['\'BEGIN {x["a"]=1; if ("a" in x) print "in"; delete x["a"]; print length(x)}\'', "in\n0\n"],
  ["'BEGIN {print 7/2, 7%3, 2^10, -3+1, 1e6, 0.1+0.2}'", "3.5 1 1024 -2 1000000 0.3\n"],
])("awk %s", (args, expected) => {
  terminal.run(`awk ${args}`);
  expect([terminal.err, terminal.out]).toEqual(["", expected]);
});

it("reports syntax errors, and evaluates division by zero to infinity", () => {
  terminal.run("awk '{print'");
  expect([terminal.err, terminal.code]).toEqual(["awk: line 2: missing } near end of file\n", 2]);
  terminal.run("awk 'BEGIN {print 1/0}'");
  expect(terminal.out).toBe("+inf\n");
});

it("streams output line by line", () => {
  terminal.type("(echo a; sleep 60; echo b) | awk '{print NR, $1}'");
  terminal.wait(5);
  expect(terminal.out).toBe("1 a\n");
  terminal.wait(60);
  expect(terminal.out).toBe("1 a\n2 b\n");
});
