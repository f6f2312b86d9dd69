/** A small picture of the stage. */
import { screenshotOfView } from "../../core/persistence/screenshot";

const WIDTH = 288;
const HEIGHT = 162;
const QUALITY = 0.8;

/** Captures the stage as it is at the time of the call. Resolves to "" if it is hidden or cannot be drawn. */
export async function captureThumbnail(): Promise<string> {
  const widthOf = (selector: string): number => document.querySelector(selector)?.clientWidth ?? 0;
  // An open panel takes the right of the stage, or all of it on a phone.
  const share = 1 - widthOf("main > .panels") / widthOf("main");
  if (!(share > 0.2)) return "";
  try {
    const picture = await createImageBitmap(await screenshotOfView(false));
    const canvas = Object.assign(document.createElement("canvas"), { width: WIDTH, height: HEIGHT });
    const context = canvas.getContext("2d");
    if (!context) return "";
    const [width, height] = [picture.width * share, picture.height];
    const scale = Math.min(WIDTH / width, HEIGHT / height);
    const [x, y] = [(WIDTH - width * scale) / 2, (HEIGHT - height * scale) / 2];
    // The picture's corner has the stage's background.
    context.drawImage(picture, 2, 2, 1, 1, 0, 0, WIDTH, HEIGHT);
    context.imageSmoothingQuality = "high";
    context.drawImage(picture, 0, 0, width, height, x, y, width * scale, height * scale);
    picture.close();
    return canvas.toDataURL("image/jpeg", QUALITY);
  } catch {
    return "";
  }
}
