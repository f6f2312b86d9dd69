import { toolImage, type Entry } from "../kit/entry";

export const IMAGES: readonly Entry[] = [toolImage("kubesec/kubesec", "kubesec")];
