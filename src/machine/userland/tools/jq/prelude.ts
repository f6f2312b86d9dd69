/** Built-in functions written in jq. */
export const PRELUDE = `
def map(f): [.[] | f];
def select(f): if f then . else empty end;
def values: select(. != null);
def nulls: select(. == null);
def booleans: select(type == "boolean");
def numbers: select(type == "number");
def strings: select(type == "string");
def arrays: select(type == "array");
def objects: select(type == "object");
def iterables: select(type == "array" or type == "object");
def scalars: select(type != "array" and type != "object");
def map_values(f): .[] |= f;
def to_entries: [keys_unsorted[] as $k | {key: $k, value: .[$k]}];
def from_entries: reduce .[] as $e ({};
  . + {(($e | if .key == null then (.k // .name // .Name // .K // .Key) else .key end)
      | if type == "string" then . else tojson end):
    ($e | if has("value") then .value elif has("v") then .v else .Value end)});
def with_entries(f): to_entries | map(f) | from_entries;
def del(f): delpaths([path(f)]);
def to_array: if type == "array" then . else [.] end;
def paths: path(..) | select(length > 0);
def paths(f): paths as $p | select(getpath($p) | f) | $p;
def leaf_paths: paths(scalars);
def pick(f): . as $all | reduce path(f) as $p (null; setpath($p; $all | getpath($p)));
def any: any(.[]; .);
def any(f): any(.[]; f);
def any(g; f): first((g | f | select(. and true)), false) | if . then true else false end;
def all: all(.[]; .);
def all(f): all(.[]; f);
def all(g; f): first((g | f | select(. | not) | [.]), true) | if . == true then true else false end;
def in($o): . as $k | $o | has($k);
def inside($o): . as $i | $o | contains($i);
def first: .[0];
def last: .[-1];
def last(f): reduce f as $x (null; $x);
def nth($n): .[$n];
def nth($n; f): last(limit($n + 1; f));
def isempty(f): first((f | false), true);
def sort_by(f): _sorted(map([f]));
def group_by(f): _grouped(map([f]));
def unique_by(f): [group_by(f)[] | .[0]];
def unique: unique_by(.);
def min_by(f): sort_by(f) | .[0];
def max_by(f): sort_by(f) | .[-1];
def min: sort | .[0];
def max: sort | .[-1];
def add(f): reduce f as $x (null; . + $x);
def add: add(.[]);
def range($n): range(0; $n; 1);
def range($a; $b): range($a; $b; 1);
def recurse: recurse(.[]?);
def recurse(f; c): recurse(f | select(c));
def walk(f): if type == "object" then map_values(walk(f)) elif type == "array" then map(walk(f)) else . end | f;
def env: $ENV;
def test(re): test(re; null);
def test(re; flags): [_match(re; flags)] | length > 0;
def match(re): match(re; null);
def match(re; flags): _match(re; flags);
def capture(re): capture(re; null);
def _named: [.captures | .[] | select(.name != null) | {key: .name, value: .string}] | from_entries;
def capture(re; flags): match(re; flags) | _named;
def scan(re): scan(re; null);
def scan(re; flags): match(re; "g" + flags)
  | if (.captures | length) > 0 then [.captures | .[] | .string] else .string end;
def splits(re): splits(re; null);
def splits(re; flags): split(re; flags) | .[];
def split(re; flags): . as $s | [match(re; "g" + flags) | [.offset, .length]] as $m
  | reduce ($m[], [null, 0]) as $at ({from: 0, all: []};
      {all: (.all + [$s[.from:$at[0]]]), from: ($at[0] + $at[1])})
  | .all;
def sub(re; to): sub(re; to; null);
def gsub(re; to): sub(re; to; "g");
def gsub(re; to; flags): sub(re; to; "g" + flags);
def sub(re; to; flags): . as $s
  | reduce ([match(re; flags)] | .[]) as $m ({from: 0, text: ""};
      {text: (.text + $s[.from:$m.offset] + ($m | _named | to)), from: ($m.offset + $m.length)})
  | .text + $s[.from:];
def ascii: [.] | implode;
def todate: strftime("%Y-%m-%dT%H:%M:%SZ");
def fromdate: fromdateiso8601;
def transpose: if . == [] then [] else . as $in | (map(length) | max) as $n | [range(0; $n) as $i | [$in[][$i]]] end;
def combinations: if length == 0 then [] else .[0][] as $x | (.[1:] | combinations) as $w | [$x] + $w end;
def finites: select(isinfinite or isnan | not);
def abs: if type == "number" and . < 0 then -. else . end;
`;
