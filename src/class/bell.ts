/**
 * Discovery between the windows of one browser. The teacher's console announces itself, and a stage then starts
 * publishing to it. No other class code needs to load before that.
 */

const NAME = "kubarium.bell";
type Ring = "console" | "stage" | "elsewhere";

/**
 * Announces a console to this browser's stages, including those opened later. The callback gets true if a stage
 * replies that another one leads its class. @returns a function that stops announcing
 */
export function ringStage(turnedAway: (isSo: boolean) => void = () => undefined): () => void {
  const channel = new BroadcastChannel(NAME);
  const ring = (): void => channel.postMessage("console" satisfies Ring);
  channel.onmessage = ({ data }: MessageEvent<Ring>) => {
    if (data === "stage") ring();
    if (data !== "console") turnedAway(data === "elsewhere");
  };
  ring();
  return () => channel.close();
}

/** Notifies this browser's consoles that another stage leads the class. @returns a function that stops it */
export function turnAway(): () => void {
  const channel = new BroadcastChannel(NAME);
  const tell = (): void => channel.postMessage("elsewhere" satisfies Ring);
  channel.onmessage = ({ data }: MessageEvent<Ring>) => data === "console" && tell();
  tell();
  return () => channel.close();
}

/** Calls the listener once, when a console is open in this browser. */
export function onConsole(heard: () => void): void {
  const channel = new BroadcastChannel(NAME);
  channel.onmessage = ({ data }: MessageEvent<Ring>) => {
    if (data !== "console") return;
    channel.close();
    heard();
  };
  channel.postMessage("stage" satisfies Ring);
}
