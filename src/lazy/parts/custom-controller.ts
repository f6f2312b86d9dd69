/** The program that runs users' controllers. QuickJS itself loads only when a container needs it. */
import { runController } from "../../sim/custom-controller/program";
import { controllerProgram } from "../../sim/node/runtime/image-catalog";

controllerProgram.provide(runController);
