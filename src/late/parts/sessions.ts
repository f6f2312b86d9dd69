/** The reader for saved sessions. */
import { readSession } from "../../sim/cluster/read-session";
import { sessionReader } from "../../sim/cluster/saved";

sessionReader.provide(readSession);
