/** Tools for administering machines and setting up a cluster. */
import { checkCommandLine } from "../../../cluster/settings/check-command-line";
import { settingsChecker } from "../../../cluster/settings/startup";
import { isFlag } from "../../../cluster/settings/tables";
import { init, validate } from "../../../cluster/kubeadm/init";
import { join } from "../../../cluster/kubeadm/join";
import { reset } from "../../../cluster/kubeadm/reset";
import { helpOf } from "../../../cluster/components/component-help";
import { servingCertificate } from "../../../kubernetes/node/kubelet/kubelet";
import { requestServingCertificate } from "../../../kubernetes/node/kubelet/server/serving-certificate";
import { componentHelp } from "../../../kubernetes/node/runtime/known-images";
import { ipcalc } from "../../../tools/terminal/programs/ipcalc";
import { convert } from "../../../tools/terminal/programs/convert";
import { aaStatus, apparmorParser } from "../../../tools/terminal/programs/apparmor";
import { crictl } from "../../../tools/terminal/programs/crictl/crictl";
import { iptables, iptablesSave } from "../../../tools/terminal/programs/firewall/iptables";
import { ufw } from "../../../tools/terminal/programs/firewall/ufw";
import { journalctl } from "../../../tools/terminal/programs/journalctl";
import { lsmod, modprobe, service, swapoff, swapon } from "../../../tools/terminal/programs/kernel-modules";
import { kubeadmWith } from "../../../tools/terminal/programs/kubeadm/kubeadm";
import { withDevices } from "../../../cluster/machines/device-files";
import { withProcFiles } from "../../../cluster/machines/proc-files";
import { withPodDirectories } from "../../../cluster/machines/pod-directories";
import { podDirectories } from "../../../kubernetes/node/runtime/files/container-files";
import { diskFiles } from "../../../machine/userland/filesystem/disk-files";
import { ctr } from "../../../tools/terminal/programs/crictl/ctr";
import { hostFiles, machineFile } from "../../../tools/terminal/files";
import { textOfMachineFile } from "../../../tools/terminal/programs/machine-files";
import { systemctl } from "../../../tools/terminal/programs/systemctl";
import { machinePrograms } from "../../../machine/userland/programs";
import { fetchManifest } from "../../../cluster/components/manifest-url";
import { manifestAt } from "../../../kubernetes/node/kubelet/pods/static-pods";
import { COMPONENT_IMAGES } from "../../../cluster/bootstrap/images";
import { loadArchive } from "../../../kubernetes/node/runtime/image-archive";
import { pausesOn } from "../../../kubernetes/node/runtime/pauses";
import { lazyMachineSystem } from "../../../tools/terminal/shell";
import { machineSystem, sandboxProcesses } from "../../../tools/terminal/machine-system";
import { startExtras } from "../../../cluster/components/kubelet-extras";
import { kubeletExtras } from "../../../kubernetes/node/kubelet/extras";
import { freeMemory, takeMemory } from "../../../kubernetes/node/kubelet/memory-manager";
import { shutDown } from "../../../cluster/machines/machine-shutdown";
import { kubeconfigReader } from "../../../cluster/components/kubeconfig";
import { readKubeconfig } from "../../../cluster/components/read-kubeconfig";
import { tuningParser } from "../../../cluster/components/tuning";
import { parseTuning } from "../../../cluster/components/tuning-parser";
import { shutdownTools } from "../../../tools/terminal/programs/shutdown";
import { diskMonitor } from "../../../kubernetes/node/kubelet/machine/control";
import { monitorDisk } from "../../../kubernetes/node/kubelet/machine/disk-eviction";
import { diskUsageOf } from "../../../kubernetes/node/runtime/disk-usage";
import { diskSpaceOf } from "../../../machine/kernel/disk-space";
import { manifestsFor } from "../../../cluster/kubeadm/manifests";
import { manifestGenerator } from "../../../tools/terminal/programs/kubeadm/upgrade-pods";
import { masterPlanner } from "../../../cluster/masters/planner";
import { planMasterCommand } from "../../../cluster/masters/procedure-queue";

diskSpaceOf.provide(diskUsageOf);
diskMonitor.provide(monitorDisk);
kubeletExtras.provide({ start: startExtras, takeMemory, freeMemory });
sandboxProcesses.provide(pausesOn);
lazyMachineSystem.provide(machineSystem);
hostFiles.provide((host, user, isTraced) =>
  withProcFiles(host, withDevices(host, withPodDirectories(host, diskFiles(host.disk), user, isTraced))),
);
podDirectories.provide(withPodDirectories);
machineFile.provide(textOfMachineFile);
machinePrograms.provide(
  new Map([
    ["aa-status", aaStatus],
    ["apparmor_parser", apparmorParser],
    ["apparmor_status", aaStatus],
    ["crictl", crictl],
    ["ctr", (io) => ctr(io, COMPONENT_IMAGES.pause, loadArchive)],
    ["kubectl-convert", convert],
    ["ipcalc", ipcalc],
    ["iptables", iptables],
    ["iptables-save", iptablesSave],
    ["journalctl", journalctl],
    ["kubeadm", kubeadmWith({ init, join, reset, "config validate": validate })],
    ["lsmod", lsmod],
    ["modprobe", modprobe],
    ["service", service],
    ["swapoff", swapoff],
    ["swapon", swapon],
    ["systemctl", systemctl],
    ["ufw", ufw],
    ...shutdownTools(shutDown),
  ]),
);
servingCertificate.provide(requestServingCertificate);
manifestAt.provide(fetchManifest);
settingsChecker.provide({ isFlag, checkCommandLine });
componentHelp.provide(helpOf);
tuningParser.provide(parseTuning);
kubeconfigReader.provide(readKubeconfig);
manifestGenerator.provide(manifestsFor);
masterPlanner.provide(planMasterCommand);
