/** Runs `--hash-at 90` in bare JavaScript engines, such as the JavaScriptCore shell. */
import { DEFAULT_CONFIG } from "../sim/cluster/config";
import { hashAt } from "./hash-at";

declare const print: (line: string) => void;

print(hashAt(DEFAULT_CONFIG, 90e6));
