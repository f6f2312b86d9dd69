/**
 * Discovery between the windows of one browser. The teacher's console announces itself, and a stage then starts
 * publishing to it. No other class code needs to load before that.
 */

const CHANNEL_NAME = "kubarium.bell";
type DiscoveryMessage = "console" | "stage" | "elsewhere";

/**
 * Announces a console to this browser's stages, including those opened later. The callback gets true if a stage
 * replies that another one leads its class. @returns a function that stops announcing
 */
export function announceConsole(onRejected: (isRejected: boolean) => void = () => undefined): () => void {
  const channel = new BroadcastChannel(CHANNEL_NAME);
  const announce = (): void => channel.postMessage("console" satisfies DiscoveryMessage);
  channel.onmessage = ({ data }: MessageEvent<DiscoveryMessage>) => {
    if (data === "stage") announce();
    if (data !== "console") onRejected(data === "elsewhere");
  };
  announce();
  return () => channel.close();
}

/** Notifies this browser's consoles that another stage leads the class. @returns a function that stops it */
export function announceOtherLeader(): () => void {
  const channel = new BroadcastChannel(CHANNEL_NAME);
  const announce = (): void => channel.postMessage("elsewhere" satisfies DiscoveryMessage);
  channel.onmessage = ({ data }: MessageEvent<DiscoveryMessage>) => data === "console" && announce();
  announce();
  return () => channel.close();
}

/** Calls the listener once, when a console is open in this browser. */
export function onConsole(listener: () => void): void {
  const channel = new BroadcastChannel(CHANNEL_NAME);
  channel.onmessage = ({ data }: MessageEvent<DiscoveryMessage>) => {
    if (data !== "console") return;
    channel.close();
    listener();
  };
  channel.postMessage("stage" satisfies DiscoveryMessage);
}
