import { describe, expect, it } from "vitest";
import { Operator } from "../../testing/harness/operator";
import { ClusterHarness } from "../../testing/harness/cluster-harness";

describe("auxiliary tools used in exercises", () => {
  const operator = new Operator(new ClusterHarness({ masters: 1, workers: 1 }));
  const type = (line: string) => operator.type(line);
  const on = (machine: string, line: string) => operator.type(`ssh ${machine} "${line}"`);

  it("gzip and gunzip round-trip files and streams", () => {
    type("for i in {1..200}; do echo Größe; done > a; cp a b");
    expect(type("gzip a; ls a a.gz 2>&1").screen).toMatch(/'a'.*\na\.gz\n$/);
    expect(Number(type("cat a.gz | wc -c").screen)).toBeLessThan(100);
    expect(type("gunzip -k a.gz && cmp a b && zcat a.gz | tail -1").screen).toBe("Größe\n");
    expect(type("cat b | gzip -c | gunzip | cmp - b && echo same").screen).toBe("same\n");
    expect(type("tar czf c.tar.gz b && gunzip c.tar.gz && tar tf c.tar").screen).toBe("b\n");
    expect(type("gzip -f c.tar && tar tzf c.tar.gz").screen).toBe("b\n");
  });

  it("gzip reports why it skips a file", () => {
    for (const [line, why, code] of [
      ["gzip none", "gzip: none: No such file or directory\n", 1],
      ["gunzip b", "gunzip: b: unknown suffix -- ignored\n", 2],
      ["cp b d.gz; gunzip d.gz", "gunzip: d.gz: not in gzip format\n", 1],
      ["gzip d.gz", "gzip: d.gz already has .gz suffix -- unchanged\n", 2],
      ["gunzip a.gz", "gunzip: a already exists;\tnot overwritten\n", 2],
    ] as const)
      expect([line, type(line)]).toMatchObject([line, { screen: why, code }]);
  });

  it("git clones simulated repositories and prints a hint for unknown ones", () => {
    const address = "https://github.com/octocat/Spoon-Knife";
    expect(type(`git clone ${address}.git`).screen).toBe("Cloning into 'Spoon-Knife'...\n");
    expect(type("ls Spoon-Knife").screen).toContain("index.html");
    expect(type(`git clone ${address}`)).toMatchObject({ code: 128 });
    const other = type("git clone https://github.com/somebody/else");
    expect(other.screen).toContain(`fatal: repository 'https://github.com/somebody/else' not found\n`);
    expect(other).toMatchObject({ code: 128 });
    expect(other.screen).toContain(address);
    expect(other.screen).toContain("drop the folder\non this page");
  });

  it("lsof shows the process that listens on a port", () => {
    expect(on("master-1", "lsof -nP -i :6443").screen).toMatch(/\nkube-apis +\d+ root .*:6443 \(LISTEN\)\n$/);
    const pid = on("master-1", "lsof -t -i:10250").screen.trim();
    expect(on("master-1", "pidof kubelet").screen.trim()).toBe(pid);
    expect(on("master-1", "lsof -i :4")).toMatchObject({ screen: "", code: 1 });
  });

  it("tcpdump suggests an alternative", () => {
    const line = "tcpdump -i any port 80";
    expect(type(line)).toMatchObject({ code: 1 });
    expect(type(line).screen).toMatch(/^\w+: Kubarium .*: /);
  });
});
