import type { Entry } from "../kit/entry";
import { TUTORIALS } from "./tutorials";
import { VIDEO_COURSES } from "./video-courses";
import { WORKSHOPS } from "./workshops";

export const IMAGES: readonly Entry[] = [...WORKSHOPS, ...TUTORIALS, ...VIDEO_COURSES];
