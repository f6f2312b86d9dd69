import { spoken } from "../../spoken";

export const controller = { idle: spoken("") };
