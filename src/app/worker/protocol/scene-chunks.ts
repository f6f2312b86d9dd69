/** Sends a large scene's tables ahead in chunks, since deserializing it at once would block the page. */
import type { Scene } from "../../../scene/model/scene";
import type { FromWorker } from "./protocol";

/** The tables that grow with a cluster. */
export type SceneChunk = Partial<Pick<Scene, "hosts" | "pods" | "workloads">>;
type CompleteMessage = Exclude<FromWorker, { t: "part" }>;
type Table<T> = Readonly<Record<string, T>>;

/** This many entries deserialize in a few milliseconds. */
const CHUNK_SIZE = 250;

function splitTable<T>(table: Table<T>): readonly Table<T>[] {
  const entries = Object.entries(table);
  return Array.from({ length: Math.ceil(entries.length / CHUNK_SIZE) }, (_, at) =>
    Object.fromEntries(entries.slice(at * CHUNK_SIZE, (at + 1) * CHUNK_SIZE)),
  );
}

export function splitIntoChunks(message: FromWorker): readonly FromWorker[] {
  if ((message.t !== "snapshot" && message.t !== "recording") || message.scene === undefined)
    return [message];
  const { scene } = message;
  const { hosts, pods, workloads } = scene;
  if (Object.keys(pods).length <= CHUNK_SIZE) return [message];
  const parts: readonly SceneChunk[] = [
    ...splitTable(hosts).map((some) => ({ hosts: some })),
    ...splitTable(pods).map((some) => ({ pods: some })),
    ...splitTable(workloads).map((some) => ({ workloads: some })),
  ];
  const rest = { ...message, scene: { ...scene, hosts: {}, pods: {}, workloads: {} } };
  return [...parts.map((part) => ({ t: "part", part }) as const), rest];
}

function mergeTables<T>(tables: readonly (Table<T> | undefined)[]): Table<T> {
  const all: Record<string, T> = {};
  for (const table of tables) Object.assign(all, table);
  return all;
}

/** @returns a function that yields the complete message, or undefined while chunks are outstanding */
export function createChunkAssembler(): (message: FromWorker) => CompleteMessage | undefined {
  let parts: SceneChunk[] = [];
  return (message) => {
    if (message.t === "part") {
      parts.push(message.part);
      return undefined;
    }
    const isRest = (message.t === "snapshot" || message.t === "recording") && message.scene !== undefined;
    if (parts.length === 0 || !isRest) return message;
    const scene = {
      ...message.scene,
      hosts: mergeTables(parts.map(({ hosts }) => hosts)),
      pods: mergeTables(parts.map(({ pods }) => pods)),
      workloads: mergeTables(parts.map(({ workloads }) => workloads)),
    };
    parts = [];
    return { ...message, scene };
  };
}
