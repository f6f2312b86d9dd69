import type { Entry } from "../kit/entry";
import { TUTORIALS } from "./tutorials";
import { VIDEO_COURSES } from "./video-courses";
import { COURSES } from "./workshops";

export const IMAGES: readonly Entry[] = [...COURSES, ...TUTORIALS, ...VIDEO_COURSES];
