import { inspect } from "../../../scene/inspection/inspect";
import { inspector } from "../../../scene/inspection/inspector";

inspector.provide(inspect);
