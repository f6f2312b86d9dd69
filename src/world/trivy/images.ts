import { toolImage, type Entry } from "../kit/entry";

export const IMAGES: readonly Entry[] = [
  toolImage("aquasec/trivy ghcr.io/aquasecurity/trivy public.ecr.aws/aquasecurity/trivy", "trivy"),
];
