/** Sends a large scene's tables ahead in chunks, since deserializing it at once would block the page. */
import type { Scene } from "../../scene/types";
import type { FromWorker } from "./protocol";

/** The tables that grow with a cluster. */
export type Part = Partial<Pick<Scene, "hosts" | "pods" | "workloads">>;
type Whole = Exclude<FromWorker, { t: "part" }>;
type Table<T> = Readonly<Record<string, T>>;

/** This many entries deserialize in a few milliseconds. */
const PIECE = 250;

function cut<T>(table: Table<T>): readonly Table<T>[] {
  const entries = Object.entries(table);
  return Array.from({ length: Math.ceil(entries.length / PIECE) }, (_, at) =>
    Object.fromEntries(entries.slice(at * PIECE, (at + 1) * PIECE)),
  );
}

export function inPieces(message: FromWorker): readonly FromWorker[] {
  if ((message.t !== "snapshot" && message.t !== "film") || message.scene === undefined) return [message];
  const { scene } = message;
  const { hosts, pods, workloads } = scene;
  if (Object.keys(pods).length <= PIECE) return [message];
  const parts: readonly Part[] = [
    ...cut(hosts).map((some) => ({ hosts: some })),
    ...cut(pods).map((some) => ({ pods: some })),
    ...cut(workloads).map((some) => ({ workloads: some })),
  ];
  const rest = { ...message, scene: { ...scene, hosts: {}, pods: {}, workloads: {} } };
  return [...parts.map((part) => ({ t: "part", part }) as const), rest];
}

function joined<T>(tables: readonly (Table<T> | undefined)[]): Table<T> {
  const all: Record<string, T> = {};
  for (const table of tables) Object.assign(all, table);
  return all;
}

/** @returns a function that yields the complete message, or undefined while chunks are outstanding */
export function joinPieces(): (message: FromWorker) => Whole | undefined {
  let parts: Part[] = [];
  return (message) => {
    if (message.t === "part") {
      parts.push(message.part);
      return undefined;
    }
    const isRest = (message.t === "snapshot" || message.t === "film") && message.scene !== undefined;
    if (parts.length === 0 || !isRest) return message;
    const scene = {
      ...message.scene,
      hosts: joined(parts.map(({ hosts }) => hosts)),
      pods: joined(parts.map(({ pods }) => pods)),
      workloads: joined(parts.map(({ workloads }) => workloads)),
    };
    parts = [];
    return { ...message, scene };
  };
}
