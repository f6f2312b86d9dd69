import { lookInside } from "../../scene/inside/inside";
import { visitor } from "../../scene/inside/visitor";

visitor.provide(lookInside);
