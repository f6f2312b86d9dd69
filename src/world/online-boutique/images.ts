/** Online Boutique's frontend and the services that it calls. The others are stand-ins. */
import { debian, type Entry } from "../kit/entry";
import { MIB } from "../kit/runtime";
import { standIn, UNKNOWN } from "../kit/stand-in";
import { front } from "../kit/web-app";
import { cart, catalogue, frontend } from "./shop";

const microservices = (name: string): string =>
  ["gcr.io", "us-central1-docker.pkg.dev", "us-docker.pkg.dev"]
    .map((registry) => `${registry}/google-samples/microservices-demo/${name}`)
    .join(" ");

/** Backend services, with their ports and their runtimes' minimum memory in MiB. */
const BOUTIQUE: readonly (readonly [name: string, port: number, memory: number, answer?: typeof cart])[] = [
  ["adservice", 9555, 80],
  ["cartservice", 7070, 30, cart],
  ["checkoutservice", 5050, 8],
  ["currencyservice", 7000, 30],
  ["emailservice", 8080, 35],
  ["paymentservice", 50_051, 30],
  ["productcatalogservice", 3550, 8, catalogue],
  ["recommendationservice", 8080, 35],
  ["shippingservice", 50_051, 8],
];

const behindBoutique = BOUTIQUE.map(([name, port, memory, answer]): Entry => ({
  ...UNKNOWN,
  names: microservices(name),
  tags: "any",
  base: [debian],
  size: 50 * MIB,
  anything: (call) =>
    standIn(call, answer, {
      ports: [Number(call.variables.get("PORT")) || port],
      memoryBytes: memory * MIB,
    }),
}));

export const IMAGES: readonly Entry[] = [
  ...behindBoutique,
  front(
    `${microservices("frontend")} us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/frontend`,
    {
      port: 8080,
      portVariable: "PORT",
      handleRequest: frontend,
    },
  ),
];
