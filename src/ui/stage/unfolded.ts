/** What people have unfolded on the machines. */
import { create } from "zustand";

interface Unfolded {
  /** Machines that show the system's pods with their names. */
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
