/** Descriptions of API types, for `kubectl explain`. */
import table from "virtual:kubernetes-descriptions";
import { descriptions } from "../../../kubernetes/api/schema/descriptions";

descriptions.provide(table);
