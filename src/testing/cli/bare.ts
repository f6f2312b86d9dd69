/** Runs `--hash-at 90` and a controller in bare JavaScript engines, such as the JavaScriptCore shell. */
import { DEFAULT_CONFIG } from "../../cluster/config";
import { controllerRun } from "../harness/controller-run";
import { hashAt } from "../../cli/hash-at";

declare const print: (line: string) => void;

print(hashAt(DEFAULT_CONFIG, 90e6));
print(JSON.stringify(controllerRun()));
