import type { RequestBrief } from "../../../../../scene/inside/apiserver-types";

export const requestLine = ({ verb, resource, name }: RequestBrief): string => `${verb} ${resource} ${name}`;
