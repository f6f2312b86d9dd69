import { toolImage, type Entry } from "../kit/entry";

export const IMAGES: readonly Entry[] = [
  toolImage("aquasec/kube-bench public.ecr.aws/aquasecurity/kube-bench", "kube-bench"),
];
