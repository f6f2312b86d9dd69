/** The reader for saved sessions. */
import { readSession } from "../../sim/cluster/read-session";
import { sessionReader } from "../../sim/cluster/saved-session";

sessionReader.provide(readSession);
