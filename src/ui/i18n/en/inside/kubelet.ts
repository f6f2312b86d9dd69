import { spoken } from "../../spoken";

export const kubelet = { idle: spoken("") };
