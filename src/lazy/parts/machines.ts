/** Tools for administering machines and setting up a cluster. */
import { checkCommandLine } from "../../sim/cluster/settings/check-command-line";
import { settingsChecker } from "../../sim/cluster/settings/startup";
import { isFlag } from "../../sim/cluster/settings/tables";
import { init, validate } from "../../sim/cluster/kubeadm/init";
import { join } from "../../sim/cluster/kubeadm/join";
import { reset } from "../../sim/cluster/kubeadm/reset";
import { helpOf } from "../../sim/cluster/components/component-help";
import { servingCertificate } from "../../sim/node/kubelet/kubelet";
import { requestServingCertificate } from "../../sim/node/kubelet/server/serving-certificate";
import { componentHelp } from "../../sim/node/runtime/image-catalog";
import { ipcalc } from "../../sim/terminal/programs/ipcalc";
import { convert } from "../../sim/terminal/programs/convert";
import { aaStatus, apparmorParser } from "../../sim/terminal/programs/apparmor";
import { crictl } from "../../sim/terminal/programs/crictl/crictl";
import { iptables, iptablesSave } from "../../sim/terminal/programs/firewall/iptables";
import { ufw } from "../../sim/terminal/programs/firewall/ufw";
import { journalctl } from "../../sim/terminal/programs/journalctl";
import { lsmod, modprobe, service, swapoff, swapon } from "../../sim/terminal/programs/kernel-modules";
import { kubeadmWith } from "../../sim/terminal/programs/kubeadm/kubeadm";
import { withProcFiles } from "../../sim/cluster/machines/proc-files";
import { ctr } from "../../sim/terminal/programs/crictl/ctr";
import { lazyProcFiles, machineFile } from "../../sim/terminal/files";
import { textOfMachineFile } from "../../sim/terminal/programs/machine-files";
import { systemctl } from "../../sim/terminal/programs/systemctl";
import { machinePrograms } from "../../sim/userland/programs";
import { fetchManifest } from "../../sim/cluster/components/manifest-url";
import { manifestAt } from "../../sim/node/kubelet/pods/static-pods";
import { COMPONENT_IMAGES } from "../../sim/cluster/bootstrap/images";
import { loadArchive } from "../../sim/node/runtime/image-archive";
import { pausesOn } from "../../sim/node/runtime/pauses";
import { lazyMachineSystem } from "../../sim/terminal/shell";
import { machineSystem, sandboxProcesses } from "../../sim/terminal/machine-system";
import { startExtras } from "../../sim/cluster/components/kubelet-extras";
import { kubeletExtras } from "../../sim/node/kubelet/extras";
import { freeMemory, takeMemory } from "../../sim/node/kubelet/memory-manager";
import { shutDown } from "../../sim/cluster/machines/machine-shutdown";
import { tuningParser } from "../../sim/cluster/components/tuning";
import { parseTuning } from "../../sim/cluster/components/tuning-parser";
import { shutdownTools } from "../../sim/terminal/programs/shutdown";
import { diskMonitor } from "../../sim/node/kubelet/machine/control";
import { monitorDisk } from "../../sim/node/kubelet/machine/disk-eviction";
import { diskUsageOf } from "../../sim/node/runtime/disk-usage";
import { diskSpaceOf } from "../../sim/kernel/disk-space";
import { manifestsFor } from "../../sim/cluster/kubeadm/manifests";
import { manifestGenerator } from "../../sim/terminal/programs/kubeadm/upgrade-pods";
import { masterPlanner } from "../../sim/cluster/masters/planner";
import { planMasterCommand } from "../../sim/cluster/masters/procedure-queue";

diskSpaceOf.provide(diskUsageOf);
diskMonitor.provide(monitorDisk);
kubeletExtras.provide({ start: startExtras, takeMemory, freeMemory });
sandboxProcesses.provide(pausesOn);
lazyMachineSystem.provide(machineSystem);
lazyProcFiles.provide(withProcFiles);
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
manifestGenerator.provide(manifestsFor);
masterPlanner.provide(planMasterCommand);
