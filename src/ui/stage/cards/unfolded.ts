/** Tracks which machine card sections the user has expanded. */
import { create } from "zustand";

interface Unfolded {
  /** Machines whose system pods are shown by name. */
  readonly systemPods: readonly string[];
  readonly toggleSystemPods: (host: string) => void;
}

export const useUnfolded = create<Unfolded>()((set) => ({
  systemPods: [],
  toggleSystemPods: (host) =>
    set(({ systemPods }) => ({
      systemPods: systemPods.includes(host)
        ? systemPods.filter((other) => other !== host)
        : [...systemPods, host],
    })),
}));
