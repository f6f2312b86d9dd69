import { spoken } from "../../spoken";

export const scheduler = { idle: spoken("") };
