/** Reserved huge pages, read once at kubelet startup. */
import { formatBytes } from "../../../api/notation/quantity";
import type { Host } from "../../../../machine/kernel/host";

const KIB = 1024;
const SIZES = [2 * KIB, KIB * KIB];

/** Returns the huge pages by resource name, and their total size. Capped at half of the host's memory. */
export function hugePagesOf({
  disk,
  memoryBytes,
}: Host): readonly [Readonly<Record<string, string>>, number] {
  const found: Record<string, string> = {};
  let all = 0;
  for (const kib of SIZES) {
    const fallback = kib === SIZES[0] ? disk.read("/proc/sys/vm/nr_hugepages") : 0;
    const requested = Number(
      disk.read(`/sys/kernel/mm/hugepages/hugepages-${kib}kB/nr_hugepages`) ?? fallback,
    );
    const bytes = Math.floor(Math.min(requested, (memoryBytes / 2 - all) / (kib * KIB))) * kib * KIB;
    if (!(bytes > 0)) continue;
    found[`hugepages-${formatBytes(kib * KIB)}`] = formatBytes(bytes);
    all += bytes;
  }
  return [found, all];
}
