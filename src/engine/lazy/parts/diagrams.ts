import { diagrams } from "../../../scene/diagrams";
import { gapOf } from "../../../scene/gap/gap";
import { objectsOf } from "../../../scene/objects/objects";
import { sequenceOf } from "../../../scene/sequence/sequence";
import { trafficOf } from "../../../scene/traffic/traffic";

diagrams.provide({ gapOf, objectsOf, sequenceOf, trafficOf });
