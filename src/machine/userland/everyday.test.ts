import { expect, it } from "vitest";
import { TestTerminal } from "../../tools/terminal/test-terminal";

type Case = readonly [name: string, shell: "sh" | "bash", script: string, out: string, code: number];

/** Typical scripts from manifests, with the output and exit codes of real dash and bash. */
const SCRIPTS: readonly Case[] = [
  [
    "exits on the first failure",
    "sh",
    "set -eu\nfor i in 1 2; do\n  echo at $i\ndone\nif false; then echo a; fi\n! true\nfalse && echo b\nfalse\necho c",
    "at 1\nat 2\n",
    1,
  ],
  [
    "polls for a condition",
    "sh",
    'i=0\nuntil [ "$i" -ge 2 ]; do\n  i=$((i + 1))\n  echo "waiting ($i)"\ndone\necho ready',
    "waiting (1)\nwaiting (2)\nready\n",
    0,
  ],
  [
    "preserves file modes in a directory",
    "sh",
    "mkdir d && echo 'echo hi' > d/run && chmod +x d/run\ncp -r d e && mv d f\ne/run && f/run\n" +
      "rm -r f && mkdir f && echo 'echo hi' > f/run\nf/run || echo $?",
    "hi\nhi\n126\n",
    0,
  ],
  ["counts SECONDS from an assigned value", "bash", "sleep 5; SECONDS=10; sleep 2; echo $SECONDS", "12\n", 0],
  ["ignores assignments to RANDOM", "bash", 'RANDOM=x; [ "$RANDOM" -ge 0 ] && echo drawn', "drawn\n", 0],
  ["accepts a script after --", "bash", "bash --norc -c -- 'echo $0' z", "z\n", 0],
  ["prints resource limits", "sh", "ulimit -c 0 && ulimit -n", "1048576\n", 0],
  ["generates a password", "sh", "cat /dev/urandom | tr -dc a-z | fold -w 8 | head -n 1 | wc -c", "9\n", 0],
  [
    "copies directory contents",
    "sh",
    "mkdir g h; touch g/.a h/b c; cp -a g/. h/; cp -t h c; ls -1A h",
    ".a\nb\nc\n",
    0,
  ],
  [
    "keeps a file descriptor open",
    "sh",
    "exec 3>k 4>&1; echo a >&3; x=$(echo b >&4); exec 3>&- 5<k; cat <&5",
    "b\na\n",
    0,
  ],
  ["swaps stdout and stderr", "bash", "(echo o; echo e >&2) 3>&1 1>&2 2>&3 | tr e E; echo x >&7", "E\n", 1],
  [
    "drops unmatched patterns with nullglob",
    "bash",
    "shopt -s nullglob; [ -d . ] && echo *.none $(type -t cd)",
    "builtin\n",
    0,
  ],
  [
    "passes a descriptor opened in a function to child processes",
    "bash",
    "f() { exec 3>m; }; f; sh -c 'echo a >&3'; echo b > /dev/fd/3; cat m; (echo d >&8) 2>&1 | cut -d: -f3-",
    "a\nb\n 8: Bad file descriptor\n",
    0,
  ],
  ["reads a file with command substitution", "bash", 'echo 1 > f; echo "$(<f)$(< "f")"', "11\n", 0],
  [
    "extracts a StatefulSet ordinal as in the MySQL example",
    "bash",
    "[[ web-7 =~ -([0-9]+)$ ]] || exit 1\nordinal=${BASH_REMATCH[1]}\necho server-id=$((100 + $ordinal))\n" +
      "if [[ $ordinal -eq 0 ]]; then echo primary; else echo replica; fi",
    "server-id=107\nreplica\n",
    0,
  ],
  [
    "writes a configuration file",
    "sh",
    "cat > conf <<EOF\nid=$((1 + 1))\nuser=${NOBODY:-nobody}\nEOF\ngrep -q ^user= conf && cat conf",
    "id=2\nuser=nobody\n",
    0,
  ],
  [
    "supports function arguments and return codes",
    "sh",
    'greet() {\n  name=$1\n  shift\n  printf "%s %d\\n" "$name" "$#"\n  return 3\n}\ngreet a b c || echo $?',
    "a 2\n3\n",
    0,
  ],
  ["runs a SIGTERM trap", "sh", "trap 'echo bye; exit 5' TERM\nkill -TERM $$\necho no", "bye\n", 5],
  ["runs the EXIT trap", "sh", "trap 'echo end' EXIT\necho a\nexit 2", "a\nend\n", 2],
  [
    "waits for background jobs",
    "sh",
    "(sleep 1; echo late) &\necho early\nwait\necho done",
    "early\nlate\ndone\n",
    0,
  ],
  ["kills a background job", "sh", "sleep 500 &\nkill $!\nwait $!\necho $?", "143\n", 0],
  [
    "ignores set -e in command substitutions, and expands an empty argument list to nothing",
    "bash",
    'set -euo pipefail\nask() { local said; said="$("$@" | tr -d x)"; echo "no$said"; }\n' +
      'all() { shift; printf \'<%s>\' a "$@"; }\necho "$(ask false)"; all 1',
    "no\n<a>",
    0,
  ],
  [
    "prints a directory tree",
    "bash",
    "mkdir -p t/a t/b; touch t/a/x t/c; tree t",
    "t\n├── a\n│   └── x\n├── b\n└── c\n\n2 directories, 2 files\n",
    0,
  ],
  [
    "supports arrays",
    "bash",
    'l=(one "two words")\nl+=(three)\nfor x in "${l[@]}"; do echo "<$x>"; done\necho ${#l[@]} ${l[*]:1:2}',
    "<one>\n<two words>\n<three>\n3 two words three\n",
    0,
  ],
  ["supports pipefail", "bash", "set -o pipefail\nfalse | true\necho $?", "1\n", 0],
  [
    "trims prefixes and suffixes",
    "sh",
    "f=/log/a.tar.gz\necho ${f##*/} ${f%/*} ${f%%.*} ${f%.*} ${f#/} ${#f}",
    "a.tar.gz /log /log/a /log/a.tar log/a.tar.gz 13\n",
    0,
  ],
  [
    "parses a key=value file",
    "sh",
    "printf 'a=1\\n# x\\n\\nb=2\\n' > env\nwhile IFS='=' read -r k v; do\n" +
      "  case $k in ''|'#'*) continue;; esac\n  echo \"$k is $v\"\ndone < env",
    "a is 1\nb is 2\n",
    0,
  ],
  ["exits on an unset variable with set -u", "sh", "set -u\necho $MISSING\necho no", "", 2],
  ["exits if a sourced file is missing", "sh", ". ./nothing\necho no", "", 2],
  ["continues if a sourced file is missing", "bash", ". ./nothing\necho yes", "yes\n", 0],
  ["reparses quotes with eval", "sh", 'c=\'echo "a b"\'\n$c\neval "$c"', '"a b"\na b\n', 0],
  [
    "reports exit codes",
    "sh",
    "timeout 1 sleep 3; echo $?\nsh -ec 'false; echo no'; echo $?\n./no; echo $?",
    "124\n1\n127\n",
    0,
  ],
  ["redirects later output with exec", "sh", "(exec > out; echo a); echo b; cat out", "b\na\n", 0],
];

it.each(SCRIPTS)("%s (%s)", (_name, shell, script, out, code) => {
  const t = new TestTerminal();
  t.write("/root/script", script);
  t.run(`${shell} script`, 30);
  expect([t.out, t.code]).toEqual([out, code]);
});
