/** Removes unused images, least recently used first (`pkg/kubelet/images/image_gc_manager.go`). */
import { klogS } from "../../../api/klog";
import type { Task } from "../../../../machine/kernel/task";
import { MINUTE, type Micros } from "../../../../machine/kernel/time";
import { DISK_BYTES } from "../../../../machine/kernel/disk-space";
import type { ImageRecord } from "../../runtime/cri/types";
import type { KubeletControl } from "./control";
import { durationOr } from "./thresholds";

/** `ImageGCPeriod` */
const PERIOD: Micros = 5 * MINUTE;
/** The runtime pins the image of its sandboxes. */
const PINNED = "registry.k8s.io/pause:";

interface Seen {
  readonly image: ImageRecord;
  readonly firstDetected: Micros;
  readonly lastUsed: Micros;
}

export class ImageGc {
  readonly #kubelet: KubeletControl;
  /** Images found by the first scan count as old. */
  #seen: readonly Seen[] | undefined;
  #due: Micros;
  #hasFailed = false;

  constructor(kubelet: KubeletControl) {
    const { now, startedAt } = kubelet.process;
    this.#kubelet = kubelet;
    this.#due = now + PERIOD - ((now - startedAt) % PERIOD);
  }

  /** Every five minutes, frees space down to the low threshold if usage has reached the high one. */
  *collectIfDue(available: number): Task {
    const { process, settings } = this.#kubelet;
    if (process.now < this.#due) return;
    this.#due = process.now + PERIOD;
    const high = Number(settings["imageGCHighThresholdPercent"] ?? 85);
    const low = Number(settings["imageGCLowThresholdPercent"] ?? 80);
    const usage = 100 - Math.floor((available * 100) / DISK_BYTES);
    const wanted = high < 100 && usage >= high ? (DISK_BYTES * (100 - low)) / 100 - available : 0;
    const freed = yield* this.free(wanted);
    if (freed < wanted) {
      const message =
        `Insufficient free disk space on the node's image filesystem (${usage}% of ` +
        `${(DISK_BYTES / 1024 / 1024 / 1024).toFixed(1)} GiB used). ` +
        `Failed to free sufficient space by deleting unused images (freed ${freed} bytes). ` +
        "Investigate disk usage, as it could be used by active images, logs, volumes, or other data.";
      this.#kubelet.nodeEvent("Warning", "FreeDiskSpaceFailed", message);
      if (this.#hasFailed) this.#kubelet.nodeEvent("Warning", "ImageGCFailed", message);
    }
    this.#hasFailed = freed < wanted;
  }

  /** Returns the number of bytes freed. */
  *free(wanted: number): Task<number> {
    const { process, cri } = this.#kubelet;
    let freed = 0;
    for (const { reference, id, size } of yield* this.#unused()) {
      if (freed >= wanted) break;
      klogS(process, "I", "image_gc_manager.go:514", "Removing image to free bytes", { imageID: id, size });
      if ((yield* cri.call("RemoveImage", { image: reference })).ok) freed += size;
    }
    if (freed > 0) yield* this.#kubelet.listImages();
    return freed;
  }

  *#unused(): Task<readonly ImageRecord[]> {
    const { process, cri, settings } = this.#kubelet;
    const images = yield* cri.call("ListImages", {}, { quiet: true });
    const containers = yield* cri.call("ListContainers", { podUid: undefined }, { quiet: true });
    if (!images.ok || !containers.ok) return [];
    const { now } = process;
    const minimumAge = durationOr(settings["imageMinimumGCAge"], 2 * MINUTE);
    const used = new Set(containers.value.map(({ imageId }) => imageId));
    const before = this.#seen;
    this.#seen = images.value.map((image) => {
      const known = before?.find((one) => one.image.id === image.id);
      const firstDetected = known?.firstDetected ?? (before === undefined ? -minimumAge : now);
      return { image, firstDetected, lastUsed: used.has(image.id) ? now : (known?.lastUsed ?? 0) };
    });
    return this.#seen
      .filter(({ firstDetected }) => now - firstDetected >= minimumAge)
      .toSorted((a, b) => a.lastUsed - b.lastUsed || a.firstDetected - b.firstDetected)
      .map(({ image }) => image)
      .filter(({ id, reference }) => !used.has(id) && !reference.startsWith(PINNED));
  }
}
