/** Re-exports from the core: the API for programs in containers. */
export type { ContainerContext } from "../../sim/node/runtime/container-context";
export { watchSyscalls, type Syscall } from "../../sim/node/runtime/cri/syscalls";
export { fileTree, nodeAt, volumeAt, type FileTree } from "../../sim/node/runtime/cri/file-tree";
export { CNI_FOLDER } from "../../sim/node/runtime/cri/network";
export { NFS_PORT, type NfsResponse } from "../../sim/node/runtime/cri/nfs";
export type { ContainerConfig, ContainerStatus, ImageRecord } from "../../sim/node/runtime/cri/types";
export { containerFiles } from "../../sim/node/runtime/files/container-files";
export { hostnameOf, imageRoot } from "../../sim/node/runtime/files/container-root";
export { isMounted } from "../../sim/node/runtime/files/mount-points";
export { isCapable } from "../../sim/node/runtime/files/process-status";
export { TreeFiles } from "../../sim/node/runtime/files/tree-files";
export {
  lookUpInRegistry,
  buildScopeOf,
  findImage,
  imageOf,
  imageOfCluster,
  keepBuilt,
  layersOf,
  MIB,
  namesOfCluster,
  DEFAULT_BEHAVIOR,
  textsOf,
  type Absent,
  type Image,
  type Layer,
  type Registries,
  type Tools,
} from "../../sim/node/runtime/image-catalog";
export { versionOf } from "../../sim/node/runtime/image-version";
export type {
  ProgramResponse,
  ProgramRequest,
  Behaviour,
  OnTerm,
  UpstreamRequest,
  Serving,
} from "../../sim/node/runtime/programs/behaviour";
export { namesOf, PortableProgram, type Call, type Executable } from "../../sim/node/runtime/programs/call";
export { httpGuards } from "../../sim/node/runtime/programs/http-guard";
export { behave } from "../../sim/node/runtime/programs/interpreter";
export { PLAIN, type ResponseRecord, type LogFormat } from "../../sim/node/runtime/programs/log-lines";
export { doesNothing, packagedImage } from "../../sim/node/runtime/programs/shell/commands";
export { argvOf, PATH } from "../../sim/node/runtime/programs/shell/environment";
export { shareOf, takeMemory, takeMore } from "../../sim/node/runtime/programs/usage";
export { containersOn, shimsOf } from "../../sim/node/runtime/shims";
export {
  expectedFiles,
  expectedPorts,
  isExpectedToEnd,
  standInRecord,
} from "../../sim/node/runtime/stand-in";
export type { Traits } from "../../sim/world";
export { DRIVER_PORT, registrationOf, type DeviceResponse } from "../../sim/wire/device-plugin";
export { recordsOf, type DnsType } from "../../sim/wire/dns";
export { EXPOSITION, family, type Row } from "../../sim/wire/exposition";
