/** Reads `docker save` archives. */
import { readJson } from "../../../shared/data/read-json";
import { isRecord, listIn } from "../../../shared/data/record";
import { readTar } from "../../../shared/encoding/tar";
import type { Host } from "../../../machine/kernel/host";
import type { ImageRecord } from "./cri/types";
import { loadImage } from "./image-store";

export const MANIFEST = "manifest.json";

export const isImage = (value: unknown): value is ImageRecord =>
  isRecord(value) &&
  typeof value["reference"] === "string" &&
  typeof value["id"] === "string" &&
  Array.isArray(value["layers"]);

export const imagesIn = (archive: string): readonly ImageRecord[] =>
  listIn(readJson(readTar(archive)?.find(({ name }) => name === MANIFEST)?.text ?? "")).filter(isImage);

export function loadArchive(host: Host, archive: string): readonly ImageRecord[] {
  const images = imagesIn(archive);
  for (const image of images) loadImage(host, image);
  host.disk.fsync();
  return images;
}
