import { describe, expect, it } from "vitest";
import { DEFAULT_VIEW } from "../../../../shared/contracts/views";
import { fc } from "../../../../testing/harness/property";
import { normalizeAddress } from "./normalize-address";
import {
  FigureAddressError,
  figureOfView,
  parseFigureAddress,
  viewOfFigure,
  writeFigureAddress,
  type Figure,
} from "./figure-address";

function parse(address: string): Figure | FigureAddressError {
  const { search, hash } = new URL(normalizeAddress(new URL(address, "https://example.org/").href));
  return parseFigureAddress(search, hash);
}

describe("a figure's address", () => {
  it("is readable, and parses to the figure that was written", () => {
    const figure: Figure = {
      view: { ...DEFAULT_VIEW, view: "objects", namespace: "shop" },
      inside: { host: "worker-1", component: "kubelet" },
      loops: ["replicaset", "scheduler"],
      masters: 1,
      workers: 0,
      seed: 7,
      cloud: false,
      theme: "light",
      lang: "de",
      setup: ["scale web to 5", "wait 30 s"],
      buttons: [{ label: "Power off", move: "power off worker-2" }],
      play: ["delete a pod of web"],
    };
    const address = writeFigureAddress(figure);
    expect(address).toBe(
      "?figure&view=objects/shop&inside=worker-1/kubelet&loops=replicaset,scheduler&masters=1&workers=0&seed=7" +
        "&cloud=false&theme=light&lang=de&setup=scale+web+to+5&setup=wait+30+s" +
        "&button=Power+off:power+off+worker-2&play=delete+a+pod+of+web",
    );
    expect(parse(address)).toEqual(figure);
  });

  it.each([
    { label: "<b>1 + 1 & #2</b> 100% ü", move: "$ kubectl set image deploy/web web=web:2.0 && echo '#%3A'" },
    { label: "Both", move: "power off worker-1\npower off worker-2" },
  ])("keeps the special characters of the button $label", (button) => {
    expect(parse(writeFigureAddress({ buttons: [button] }))).toMatchObject({ buttons: [button] });
  });

  it.each<Figure>([
    { controlPlane: "managed" },
    { controlPlane: "shared", masters: 1, workers: 0, cloud: false },
  ])("round-trips the layout %j, and omits it beside a session", (figure) => {
    expect(parse(writeFigureAddress(figure))).toMatchObject(figure);
    expect(writeFigureAddress({ ...figure, session: "#s=1.abc" })).toBe("?figure#s=1.abc");
  });

  it.each<Figure>([
    { parts: [] },
    { parts: ["kube-apiserver", "etcd"], newParts: ["etcd"] },
    { newParts: ["kubelet"] },
  ])("round-trips %j, and shows it in Loops also beside a linked view", (figure) => {
    expect(parse(writeFigureAddress(figure))).toMatchObject(figure);
    expect(viewOfFigure(figure, DEFAULT_VIEW)).toMatchObject({ ...figure, view: "loops" });
  });

  it.each([
    ["addresses", ""],
    ["addresses/shop/cart", "shop/cart"],
  ])("shows the map with view=%s", (path, addresses) => {
    expect(parse(`?figure&view=${path}`)).toMatchObject({ view: DEFAULT_VIEW, addresses });
    expect(writeFigureAddress({ view: DEFAULT_VIEW, addresses })).toBe(`?figure&view=${path}`);
  });

  it.each([
    ["parts=etcd,scheduler", "parts", "scheduler", "choice"],
    ["newParts=constructor", "newParts", "constructor", "choice"],
    ["parts=&newParts=etcd", "newParts", "etcd", "not-drawn"],
    ["view=machines&parts=etcd", "parts", "etcd", "needs-loops"],
    ["inside=etcd&newParts=etcd", "newParts", "etcd", "needs-loops"],
  ])("names the mistake in %s", (query, parameter, value, kind) => {
    expect(parse(`?figure&${query}`)).toMatchObject({ parameter, value, problem: { kind } });
  });

  it.each([
    ["loops", "?figure&view=loops&parts=etcd&newParts=etcd"],
    ["machines", "?figure&view=machines"],
  ] as const)("carries only the parts that the view %s draws", (view, address) => {
    const figure = figureOfView({ ...DEFAULT_VIEW, view, parts: ["etcd"], newParts: ["etcd", "kubelet"] });
    expect(writeFigureAddress(figure)).toBe(address);
  });

  it("round-trips a slide of the lecture", () => {
    const figure: Figure = { lecture: { name: "storage", slide: "7", step: "3" }, lang: "de" };
    expect(writeFigureAddress(figure)).toBe("?figure&lecture=storage&slide=7&step=3&lang=de");
    expect(parse(writeFigureAddress(figure))).toMatchObject(figure);
  });

  it("round-trips a bare slide", () => {
    const figure: Figure = { lecture: { name: "", slide: "1", step: null, isBare: true } };
    expect(writeFigureAddress(figure)).toBe("?figure&lecture&bare&slide=1");
    expect(parse(writeFigureAddress(figure))).toMatchObject(figure);
  });

  it.each([
    ["&workers=2", "workers", { kind: "beside-lecture" }],
    ["#s=1.abc", "#s", { kind: "beside-lecture" }],
    ["&slides=2", "slides", { kind: "unknown-parameter", near: "slide" }],
  ])("rejects %s beside the lecture", (extra, parameter, problem) => {
    expect(parse(`?figure&lecture${extra}`)).toMatchObject({ parameter, problem });
  });

  it("keeps the final punctuation of an introduction", () => {
    const figure: Figure = { introduction: "Two pods run. What happens next?" };
    expect(parse(writeFigureAddress(figure))).toMatchObject(figure);
  });

  it("writes a session instead of the cluster's parameters", () => {
    expect(writeFigureAddress({ workers: 2, session: "#s=1.abc&at=5" })).toBe("?figure#s=1.abc&at=5");
  });

  it.each(["#s=1.abc&key=secret", "#key=secret&s=1.abc", "#key=a&twin=b&s=1.abc"])(
    "drops the secrets from %s",
    (hash) => expect(parse(`?figure${hash}`)).toMatchObject({ session: "#s=1.abc" }),
  );

  it("ignores other modes and tracking parameters", () => {
    expect(parse("?figure&console&utm_source=x#key=secret")).toEqual({ setup: [], buttons: [], play: [] });
  });

  it.each(["msclkid=1", "_gl=1*abc", "ref=mail", "si=x", "embed"])(
    "ignores the appended parameter %s",
    (extra) => {
      expect(parseFigureAddress(`?figure&workers=2&${extra}`)).toEqual(parse("?figure&workers=2"));
    },
  );

  it("keeps any label and command, also where `&` was escaped", async () => {
    const words = fc.string({ minLength: 1 }).map((text) => `a${text}`.trim());
    await fc.assert(
      fc.property(words, words, fc.constantFrom("&", "&amp;", "&#038;"), (label, command, ampersand) => {
        const buttons = [{ label: label.replaceAll(":", "."), move: `$ ${command}` }];
        const address = writeFigureAddress({ workers: 2, buttons }).replaceAll("&", ampersand);
        expect(parse(address)).toMatchObject({ workers: 2, buttons });
      }),
    );
  });

  it("returns an error, or a figure that can be written and read again, for any parameters", async () => {
    const name = fc.constantFrom(
      "view",
      "inside",
      "loops",
      "workers",
      "seed",
      "setup",
      "button",
      "play",
      "x",
    );
    const start = fc.constantFrom(
      "",
      "2",
      "objects/",
      "pod/a/",
      "A:",
      "A:$+",
      "wait+until+",
      "let+a+=+",
      "%",
    );
    const parameter = fc.tuple(name, start, fc.oneof(fc.constant(""), fc.string()));
    await fc.assert(
      fc.property(fc.array(parameter, { maxLength: 3 }), (parameters) => {
        const figure = parse(`?figure${parameters.map(([key, a, b]) => `&${key}=${a}${b}`).join("")}`);
        fc.pre(!(figure instanceof FigureAddressError));
        expect(parse(writeFigureAddress(figure))).toEqual(figure);
      }),
    );
  });

  it.each([
    ["veiw=loops", "veiw", { kind: "unknown-parameter", near: "view" }],
    ["amp;worker=2", "worker", { kind: "unknown-parameter", near: "workers" }],
    ["play=$+true+&&+echo+ok", " echo ok", { kind: "unknown-parameter" }],
    ["build", "build", { kind: "unknown-parameter" }],
    ["view=map", "view", { kind: "choice" }],
    ["view=loops&view=objects", "view", { kind: "too-many", max: 1 }],
    ["inside=worker-1", "inside", { kind: "place" }],
    ["theme=blue", "theme", { kind: "choice", choices: ["light", "dark"] }],
    ["lang=fr", "lang", { kind: "choice" }],
    ["masters=2", "masters", { kind: "choice" }],
    ["workers=21", "workers", { kind: "range", max: 20 }],
    ["workers=", "workers", { kind: "range" }],
    ["seed=-1", "seed", { kind: "range" }],
    ["cloud=no", "cloud", { kind: "choice" }],
    ["loops=scheduler,replicas", "loops", { kind: "choice" }],
    ["setup=", "setup", { kind: "move" }],
    ["setup=wait+until+nonsense", "setup", { kind: "move" }],
    ["play=scael+web+to+4", "play", { kind: "move", near: "scale" }],
    ["button=Pods:kubectl+get+pods", "button", { kind: "move", near: "$ kubectl get pods" }],
    ["button=scale+web+to+4", "button", { kind: "button" }],
    ["button=:scale+web+to+4", "button", { kind: "button" }],
    ["button=A:add+worker&".repeat(5), "button", { kind: "too-many", max: 4 }],
    ["workers=2#s=1.abc", "workers", { kind: "beside-session" }],
  ])("rejects %s", (query, parameter, problem) => {
    const error = parse(`?figure&${query}`);
    expect(error).toBeInstanceOf(FigureAddressError);
    expect(error).toMatchObject({ parameter, problem });
  });
});
