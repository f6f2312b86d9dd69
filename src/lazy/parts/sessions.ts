/** The reader for saved sessions. */
import { readSession } from "../../sim/cluster/history/read-session";
import { sessionReader } from "../../sim/cluster/history/saved-session";

sessionReader.provide(readSession);
