import { toolImage, type Entry } from "../kit/entry";

export const IMAGES: readonly Entry[] = [toolImage("falcosecurity/falco", "falco")];
