import { spoken } from "../../spoken";

export const proxy = { idle: spoken("") };
