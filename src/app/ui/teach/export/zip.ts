/**
 * Writes pictures as a zip file. A dynamic import of fflate itself would split the bundler's runtime off the first
 * load.
 */
import { Zip, ZipPassThrough } from "fflate";

export async function zipPictures(files: readonly { name: string; picture: Blob }[]): Promise<Blob> {
  const parts: Uint8Array<ArrayBuffer>[] = [];
  const zip = new Zip((error, data) => {
    if (error) throw error;
    parts.push(new Uint8Array(data));
  });
  for (const { name, picture } of files) {
    // PNG data is already compressed.
    const file = new ZipPassThrough(name);
    zip.add(file);
    file.push(new Uint8Array(await picture.arrayBuffer()), true);
  }
  zip.end();
  return new Blob(parts, { type: "application/zip" });
}
