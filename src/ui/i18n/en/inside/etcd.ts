import { spoken } from "../../spoken";

export const etcd = { idle: spoken("") };
