import { spoken } from "../../spoken";

export const apiserver = { idle: spoken("") };
