import { describe, expect, it } from "vitest";
import { fc } from "../../../../testing/harness/property";
import { normalizeAddress } from "./normalize-address";

const PAGE = "https://example.org/kubarium/";
/** The address as a browser reports it. */
const opened = (address: string): string => new URL(address, PAGE).href;

const CLEAN = [
  "?figure",
  "?figure&masters=1&workers=2",
  "?figure&workers=2&button=Why?+(4.):scale+web+to+4",
  "?figure&theme=dark&play=delete+a+pod+of+web",
  "?figure&view=loops#s=1.ab-_&at=5",
  "?assign=01-want-three-have-three,02-a-crash-is-not-a-delete",
  "?assign=44-etcd&lang=de",
  "?lesson=44-etcd&step=2&course=a+day",
  "?theme=light&view=objects/shop",
  "?console#key=abc_",
  "#s=1.abc-",
  "#s=1.abc&at=5&on=pod:default%2Fweb&eye=-1,2,0.50",
  "#done=44-etcd,46-the-scheduler&at=47-x:2",
];
const AMPERSANDS = [
  "&",
  "&amp;",
  "&amp;amp;",
  "&#038;",
  "&#38;",
  "&#x26;",
  "&amp;#038;",
  "&amp%3B",
  "&%23038;",
];
const ENDINGS = ["", ...'.,;:!?)]>"*”»…。）\u200B\u200E\u00A0'.split(""), ").", "%20", "%29"];
const TRACKERS = ["", "?utm_source=x&utm_medium=y", "&mc_cid=1", "&_gl=1*abc", "&msclkid=1", "?fbclid=a-b"];

describe("normalizeAddress", () => {
  it.each(CLEAN)("restores %s after any combination of changes", async (clean) => {
    const changes = fc.tuple(
      fc.constantFrom(...AMPERSANDS),
      fc.constantFrom(...ENDINGS),
      fc.constantFrom(...TRACKERS),
      fc.integer({ min: 1, max: clean.length }),
    );
    await fc.assert(
      fc.property(changes, ([ampersand, ending, tracker, at]) => {
        const broken = `${clean.slice(0, at)}\u200B${clean.slice(at)}`.replaceAll("&", ampersand);
        for (const changed of [broken + ending + tracker, broken + tracker + ending]) {
          expect(normalizeAddress(opened(changed))).toBe(PAGE + clean);
          expect(normalizeAddress(changed)).toBe(clean);
        }
      }),
    );
  });

  it.each([
    ["?figure&fbclid=x#038;masters=1&#038;workers=2", "?figure&masters=1&workers=2"],
    ["?utm_source=x#s=1.abc", "#s=1.abc"],
    ["?assign=44-etcd?ref=mail", "?assign=44-etcd&ref=mail"],
    ["#lesson=1.abc&amp;name=Why%20(2).?utm_source=x", "#lesson=1.abc&name=Why%20(2)."],
  ])("turns %s into %s", (changed, clean) => expect(normalizeAddress(changed)).toBe(clean));

  it.each([
    "#lesson=1.abc&name=Pods%20(part%202)!",
    "?figure&button=Apply:$+kubectl+apply+-f+.",
    "?figure&button=Both:add+worker%0A%24+echo+'done!'",
    "?figure&button=Is+it?x=1:add+worker",
    "?figure&play=send+a+request+from+worker-1+to+http://web/?page=(1)",
    "?figure&setup=wait+until+output+contains+%22ok%22",
    "?figure&button=%F0%9F%91%A9%E2%80%8D%F0%9F%92%BB+Q%26amp%3BA:add+worker",
    "?figure&veiw=loops",
  ])("leaves %s as it is", (address) => expect(normalizeAddress(address)).toBe(address));

  it("takes linear time for a move with many blank lines", () => {
    const address = `?figure&play=${"%0A".repeat(100_000)}add+worker`;
    const start = process.cpuUsage();
    expect(normalizeAddress(address)).toBe(address);
    expect(process.cpuUsage(start).user).toBeLessThan(1e6);
  });

  it("never changes the page, whatever its query and fragment are", async () => {
    const piece = fc.oneof(fc.constantFrom(...AMPERSANDS, ...ENDINGS, ...TRACKERS, "#", "%"), fc.string());
    await fc.assert(
      fc.property(fc.constantFrom("?", "#"), fc.array(piece), (start, pieces) => {
        const address = opened(`${start}a${pieces.join("")}`);
        const { origin, pathname } = new URL(normalizeAddress(address));
        expect(origin + pathname).toBe(PAGE);
      }),
    );
  });
});
