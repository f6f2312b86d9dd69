/** The reader for saved sessions. */
import { readSession } from "../../../cluster/history/read-session";
import { sessionReader } from "../../../cluster/history/saved-session";

sessionReader.provide(readSession);
